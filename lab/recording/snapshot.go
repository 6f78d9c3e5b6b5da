package recording

import "encoding/json"

// A learner's own snapshot enters a run in pieces, before the first tick.
const (
	MaxSnapshotBytes = 128 << 20
	SnapshotName     = "snapshot.db" // in the home directory
	PieceBytes       = 180 << 10     // of a file in one input or event
)

// SnapshotInputs returns the inputs that import a file.
func SnapshotInputs(file []byte) (inputs []Input) {
	for at := 0; at < len(file); at += PieceBytes {
		piece := map[string]any{"type": "import", "size": len(file), "data": file[at:min(at+PieceBytes, len(file))]}
		text, _ := json.Marshal(piece) // of strings, numbers and bytes
		inputs = append(inputs, Input{Data: text})
	}
	return inputs
}
