package up

import "quorumlab/server/operate"

// Kinds of warnings.
const (
	WarnFailedCommand    = "failed-command"
	WarnIgnoredInput     = "ignored-input"
	WarnLostDownload     = "lost-download"
	WarnPartialRecording = "partial-recording"
	WarnPortTaken        = "port-taken"
	WarnSlowClock        = "slow-clock"
	WarnUnnoticedFault   = "unnoticed-fault"
)

// Warnings lists every way in which a session can continue, but differ from the one that its user asked for.
var Warnings = []operate.StrictWarning{
	{Kind: WarnFailedCommand, Meaning: "a command that was piped into up failed"},
	{Kind: WarnIgnoredInput, Meaning: "an input was too large, incomplete or rejected"},
	{Kind: WarnLostDownload, Meaning: "no page was open to receive a file of lab download"},
	{Kind: WarnPartialRecording, Meaning: "the session does not fit in the file of --record"},
	{Kind: WarnPortTaken, Meaning: "a member's port could not be opened again"},
	{Kind: WarnSlowClock, Meaning: "the simulation fell over 5 seconds behind real time"},
	{Kind: WarnUnnoticedFault, Meaning: "no client got a response after the script's first fault"},
}
