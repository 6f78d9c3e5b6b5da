package build

import (
	"cmp"
	"encoding/xml"
	"fmt"
	"strings"
)

// manifestFormat describes one sharable content object (SCO). Its identifiers do not depend on the build, so that an
// LMS can keep its learners' data when a package is replaced. It sets no mastery score, with which an LMS would mark
// an unfinished attempt as failed.
const manifestFormat = xml.Header + `<manifest identifier="quorumlab-%s" version="1"
    xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
    xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="organization">
    <organization identifier="organization">
      <title>%s</title>
      <item identifier="item" identifierref="resource" isvisible="true">
        <title>%[2]s</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="resource" type="webcontent" adlcp:scormtype="sco" href="%s">
%s    </resource>
  </resources>
</manifest>
`

func manifest(course *Track, entries []entry) []byte {
	var files strings.Builder
	for _, e := range entries {
		fmt.Fprintf(&files, "      <file href=\"%s\"/>\n", escape(e.name))
	}
	return fmt.Appendf(nil, manifestFormat,
		cmp.Or(course.ID, "course"), escape(course.Title), LaunchPage[1:], files.String())
}

func escape(text string) string {
	var out strings.Builder
	_ = xml.EscapeText(&out, []byte(text)) // a Builder cannot fail
	return out.String()
}
