package sheet

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Columns that learning platforms have, and want back: the keys of an [Entry]'s LMS.
const (
	FirstName     = "First name"
	LastName      = "Last name"
	EmailAddress  = "Email address"
	IDNumber      = "ID number"
	Username      = "Username"
	Student       = "Student" // Canvas: “Last, First”
	ID            = "ID"      // Canvas' own; in other tables it is an ID number
	SISUserID     = "SIS User ID"
	SISLoginID    = "SIS Login ID"
	IntegrationID = "Integration ID"
	RootAccount   = "Root Account"
	Section       = "Section"
)

const (
	fullName  = "Full name"
	lastFirst = "Last, First"
	group     = "Group"
	name      = "Name" // the whole name, or what a column for the other part leaves of it
)

// headers are the names of columns, as [plain] gives them.
var headers = func() map[string]string {
	all := map[string]string{}
	for column, words := range map[string]string{
		name: "name names nom nombre nome naam namn navn nimi imie jmeno meno nev ime nume isim ad имя 名前 이름",
		fullName: `fullname displayname participant participants learner learners studentname studentsname students
			vollstandigername vornamename vornamenachname teilnehmer teilnehmerin teilnehmende nomcomplet prenomnom participante participantes
			nombrecompleto nombreyapellidos nomecompleto nomeecognome partecipante volledigenaam deelnemer imieinazwisko фио 姓名 氏名 성명`,
		lastFirst: `lastfirst lastnamefirstname surnamefirstname namevorname nachnamevorname nomprenom nometprenom apellidosnombre
			apellidosynombre cognomenome cognomeenome achternaamvoornaam efternamnfornamn nazwiskoiimie`,
		FirstName: `firstname firstnames givenname givennames forename vorname vornamen rufname prenom prenoms primernombre nombres
			nomeproprio voornaam fornamn fornavn etunimi prenume keresztnev krstnime 名`,
		LastName: `lastname lastnames surname surnames familyname nachname familienname zuname nomdefamille apellido apellidos cognome
			cognomi sobrenome apelido apelidos achternaam efternamn efternavn etternavn sukunimi nazwisko prijmeni priezvisko vezeteknev prezime
			soyad soyadi фамилия 姓`,
		EmailAddress: `email emails emailaddress emailadresse mail mailadresse mailaddress adressemail adresseemail courriel
			adressedecourriel correo correoelectronico direcciondecorreo emaildadresse indirizzoemail posta postaelettronica epost epostadresse eposta почта 邮箱`,
		IDNumber: `idnumber studentid studentnumber studentno matriculationnumber matrikelnummer matrikelnr matrnr matnr idnummer
			numeroetudiant numerodetudiant numerodidentification numerodeid matricula matricola numerodematricula studentnummer personnummer 学号`,
		Username:      "username userid login loginname loginid benutzername anmeldename nomdutilisateur identifiant nombredeusuario usuario nomeutente gebruikersnaam",
		Student:       "student",
		ID:            "id",
		SISUserID:     "sisuserid sisid studentsisid",
		SISLoginID:    "sisloginid",
		IntegrationID: "integrationid",
		RootAccount:   "rootaccount",
		Section:       "section sections sectionname",
		group: `group groups groupname team teams teamname cohort cohorts tutorial tutorialgroup labgroup studygroup seminargroup
			gruppe gruppen ubungsgruppe groupe groupes grupo grupos gruppo gruppi groep groepen grupa`,
	} {
		for _, word := range strings.Fields(words) {
			all[plain(word)] = column
		}
	}
	return all
}()

// plain leaves the letters of a header, without case and accents.
func plain(header string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFKD.String(header))
}

// Words that can precede a heading without changing whose column it is, unlike "Manager" or "Parent".
var (
	personWords  = strings.Fields("employee attendee participant student learner member trainee candidate registrant user")
	mailboxWords = strings.Fields("work business school university primary")
)

// aside is a remark after a heading, as in "Name (Original Name)".
var aside = regexp.MustCompile(`\s*\([^()]*\)$`)

// isPseudonym reports whether a cell is like "Student 1", whose letters alone would be a heading.
func isPseudonym(cell string) bool {
	return slices.Contains(personWords, plain(cell)) && strings.TrimRightFunc(cell, unicode.IsDigit) != cell
}

// heading returns the column that a heading names, or "". exact is false if it has a qualifier or a remark.
func heading(cell string) (column string, exact bool) {
	column = headers[plain(cell)]
	if strings.ContainsFunc(cell, unicode.IsDigit) { // "Tutorial 1" and "Email (123)" are assignments
		if column == group || isPseudonym(cell) {
			return "", false
		}
		return column, true
	}
	if column != "" {
		return column, true
	}
	rest := aside.ReplaceAllString(cell, "")
	first, after, _ := strings.Cut(strings.NewReplacer("_", " ", "-", " ").Replace(rest), " ")
	switch person := slices.Contains(personWords, plain(first)); {
	case headers[plain(rest)] != "":
		return headers[plain(rest)], false
	case person && slices.Contains([]string{"number", "no", "nr"}, plain(after)):
		return IDNumber, false
	case person, slices.Contains(mailboxWords, plain(first)) && headers[plain(after)] == EmailAddress:
		return headers[plain(after)], false
	}
	return "", false
}

// columns tells where a row, taken for a header, has which column. It is nil if a table with it would have no names,
// unless it has email addresses and no unknown column in which the names could be.
func columns(header []string) map[string]int {
	at := knownColumns(header)
	_, addresses := at[EmailAddress]
	unknown := slices.ContainsFunc(header, func(cell string) bool {
		column, _ := heading(cell)
		return cell != "" && column == ""
	})
	if hasNames(at) || addresses && !unknown {
		return at
	}
	return nil
}

func hasNames(at map[string]int) bool {
	return slices.ContainsFunc([]string{fullName, lastFirst, Student, FirstName, LastName}, func(column string) bool {
		_, ok := at[column]
		return ok
	})
}

// knownColumns finds the headings that it knows. The first exact one of each kind wins.
func knownColumns(header []string) map[string]int {
	at := map[string]int{}
	for _, wanted := range []bool{true, false} {
		_, named := at[name]
		named = named || hasNames(at)
		for i, cell := range header {
			column, exact := heading(cell)
			if named && (column == name || column == fullName) {
				continue
			}
			if _, twice := at[column]; column != "" && exact == wanted && !twice {
				at[column] = i
			}
		}
	}
	if id, ok := at[ID]; ok && !canvas(at) {
		delete(at, ID)
		if _, ok := at[IDNumber]; !ok {
			at[IDNumber] = id
		}
	}
	if i, ok := at[IDNumber]; ok && canvas(at) && plain(header[i]) == "studentid" {
		_, hasID := at[ID]
		if _, sis := at[SISUserID]; sis && !hasID { // Canvas analytics reports
			at[ID] = i
			delete(at, IDNumber)
		}
	}
	_, first := at[FirstName]
	_, last := at[LastName]
	if i, ok := at[name]; ok {
		// “Nom” beside “Prénom” is the last name, “Nombre” beside “Apellidos” the first.
		switch delete(at, name); {
		case first && !last:
			at[LastName] = i
		case last && !first:
			at[FirstName] = i
		default:
			at[fullName] = i
		}
	}
	return at
}

// canvas tells whether these are columns of a gradebook of Canvas.
func canvas(at map[string]int) bool {
	_, student := at[Student]
	_, section := at[Section]
	_, sisUser := at[SISUserID]
	_, sisLogin := at[SISLoginID]
	return student && section || sisUser || sisLogin
}
