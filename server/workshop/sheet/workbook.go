package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// maxUnpacked limits both a workbook's files and the text of its cells. The text can be the larger
// of the two, because many cells can refer to one shared string.
const maxUnpacked = 20 << 20

var errUnpacked = fmt.Errorf("the workbook is larger than %d MB when unpacked: save the roster as CSV", maxUnpacked>>20)

// fromWorkbook converts the active sheet of an .xlsx file to CSV with one line per row. It returns
// other data unchanged.
func fromWorkbook(data []byte) ([]byte, *Remark, error) {
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil || !slices.ContainsFunc(archive.File, func(f *zip.File) bool { return f.Name == "xl/workbook.xml" }) {
		return data, nil, nil
	}
	var size uint64
	for _, file := range archive.File {
		if size += min(file.UncompressedSize64, maxUnpacked+1); size > maxUnpacked {
			return nil, nil, errUnpacked
		}
	}
	limits := excelize.Options{UnzipSizeLimit: maxUnpacked, UnzipXMLSizeLimit: maxUnpacked}
	book, err := excelize.OpenReader(bytes.NewReader(data), limits)
	if err != nil {
		return nil, nil, fmt.Errorf("cannot read the workbook: %w", err)
	}
	defer book.Close()
	name := book.GetSheetName(book.GetActiveSheetIndex())
	text, err := sheetToCSV(book, name)
	if book.SheetCount > 1 {
		return text, &Remark{1, name, "only this sheet was read. To import another, select it and save the file"}, err
	}
	return text, nil, err
}

func sheetToCSV(book *excelize.File, name string) ([]byte, error) {
	rows, err := book.Rows(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the workbook: %w", err)
	}
	defer rows.Close()
	rawRows, err := book.Rows(name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the workbook: %w", err)
	}
	defer rawRows.Close()
	var text bytes.Buffer
	out := csv.NewWriter(&text)
	for line, size := 1, 0; line <= excelize.TotalRows && rows.Next() && rawRows.Next(); line++ {
		cells, err := rows.Columns()
		raw, rawErr := rawRows.Columns(excelize.Options{RawCellValue: true})
		if err = errors.Join(err, rawErr); err != nil {
			return nil, fmt.Errorf("cannot read row %d of the workbook: %w", line, err)
		}
		for i, cell := range cells {
			if i < len(raw) {
				cell = withAllDigits(cell, raw[i])
			}
			if size += len(cell) + 1; size > maxUnpacked {
				return nil, errUnpacked
			}
			cells[i] = strings.Join(strings.Fields(cell), " ")
		}
		if err := out.Write(cells); err != nil {
			return nil, err
		}
	}
	out.Flush()
	return text.Bytes(), errors.Join(rows.Error(), out.Error())
}

// withAllDigits returns a cell as it is shown, which keeps leading zeros, unless that shortens a whole number. A number
// with more than 15 digits stays shortened, because the spreadsheet has not stored the rest.
func withAllDigits(shown, raw string) string {
	n, err := strconv.ParseFloat(raw, 64)
	if shown == raw || !shortened.MatchString(shown) || err != nil || n != math.Trunc(n) || n >= 1e15 {
		return shown
	}
	return strconv.FormatFloat(n, 'f', 0, 64)
}
