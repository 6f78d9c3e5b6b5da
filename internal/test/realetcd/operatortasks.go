package realetcd

// The tasks of a generated operator. Each has right and wrong variants.

func (o *operator) grow() []string {
	at := o.member()
	calls := []string{"add " + at + " 4 " + o.choose("--learner", "--learner", "")}
	if o.oneIn(3) {
		calls = append(calls, "add "+at+" 5 "+o.choose("--learner", ""), "join 5")
	}
	return append(calls, "join 4", "promote "+o.member()+" 4", o.write("4"))
}

func (o *operator) replace() []string {
	old, at, _ := o.trio()
	return []string{
		"remove " + o.choose(at, at, old) + " " + old,
		"wipe " + old,
		"add " + at + " " + old + " " + o.choose("--learner", ""),
		o.choose("join ", "join ", "start ") + old,
	}
}

// readdress gives a member a URL at which nothing listens, or that of another member, and may correct it.
func (o *operator) readdress() []string {
	moved, at, other := o.trio()
	return []string{
		"update " + at + " " + moved + " " + o.choose(moved+":2390", moved+":2390", other+":2380"),
		"restart " + o.choose(moved, at),
		o.write(moved),
		"update " + at + " " + moved + " " + moved + ":2380",
	}
}

// loseDisk may first leave one member behind, so that the lost disk has one of only two copies of a write.
func (o *operator) loseDisk() []string {
	lost, behind, other := o.trio()
	comeBack := o.choose("start ", "join ") + lost
	if o.oneIn(2) {
		return []string{o.write(other), "wipe " + lost, comeBack}
	}
	return []string{"halt " + behind, o.write(other), "halt " + other, "wipe " + lost, "start " + behind, comeBack}
}

func (o *operator) rollBack() []string {
	m, other, _ := o.trio()
	return []string{"copy " + m, o.write(other), "roll_back " + m, "keys " + m}
}

// migrate moves a member to a new machine with its data directory, as etcd's documentation describes.
func (o *operator) migrate() []string {
	moved, at, _ := o.trio()
	return []string{"clone " + moved + " 4", "update " + at + " " + moved + " 4:2380", "start 4", o.write("4")}
}

// clone tries to repair a member with another member's data directory, which has that member's ID.
func (o *operator) clone() []string {
	from, to, other := o.trio()
	return []string{"clone " + from + " " + to, "start " + to, o.write(other), "start " + from}
}

func (o *operator) restore() []string {
	first, second, third := o.trio()
	members := o.choose("$L $F $G", "$L $F $G", first, first+" "+second)
	token := o.choose("restored", "etcd-cluster")
	return []string{
		o.write(third),
		"save " + o.member(),
		o.write(third),
		"restore " + token + " " + members,
		o.write(first),
	}
}

func (o *operator) force() []string {
	survivor, second, third := o.trio()
	var calls []string
	if !o.oneIn(3) {
		calls = []string{"halt " + second, "halt " + third}
	}
	calls = append(calls, "force "+survivor, o.write(survivor))
	if o.oneIn(2) {
		calls = append(calls, "wipe "+second, "add "+survivor+" "+second, "join "+second)
	}
	return calls
}

func (o *operator) compact() []string {
	offset := func() string { return " " + o.choose("0", "0", "0", "-1", "1") }
	return []string{
		o.write(o.member()),
		o.choose("del "+o.member()+" a", o.write(o.member())),
		"compact " + o.member() + offset(),
		"events " + o.member() + offset(),
		"hashkv " + o.member() + offset(),
	}
}

func (o *operator) fill() []string {
	full := o.member()
	return []string{
		"restart " + full + " --quota-backend-bytes=1000",
		o.write(o.member()),
		"alarms " + o.member(),
		o.choose("del "+o.member()+" a", "ok "+full+" defrag", "restart "+full+" --quota-backend-bytes=1000000"),
		"ok " + o.member() + " alarm disarm",
	}
}

// lease uses a TTL that outlasts the script, because the time that a real process needs to start is not simulated.
func (o *operator) lease() []string {
	return []string{
		"grant " + o.member() + " 600 " + o.key(),
		o.choose("renew "+o.member(), "ok "+o.member()+" lock name true"),
		"revoke " + o.member(),
		o.choose("attach "+o.member()+" "+o.key(), "renew "+o.member()),
	}
}

func (o *operator) expire() []string {
	return []string{
		"expire " + o.member() + " " + o.key() + o.choose("", " "+o.member()),
		"contend " + o.member() + " " + o.member(),
	}
}

func (o *operator) authorize() []string {
	at := o.member()
	user := o.choose("app:pw", "app:pw", "app:wrong", "''")
	action := o.choose(o.write(at), "keys "+at, "save "+at, "compact "+at+" 0", "alarms "+at, "grant "+at+" 600 z")
	return []string{
		"secure " + at + " " + o.choose("bare", "role"),
		"permit " + at + " " + o.choose("read", "write", "readwrite"),
		"ok " + at + " user grant-role app app",
		"enable " + at,
		"as " + user + " " + action,
		o.choose("disable "+at, "ok "+at+" user delete root", "ok "+at+" role delete app"),
	}
}

func (o *operator) restart() []string {
	first, second, third := o.trio()
	return []string{o.choose("rolling ", "hasty ") + first + " " + second + " " + third}
}

func (o *operator) fault() []string {
	m := o.member()
	switch o.choose("halt", "halt", "pause", "partition") {
	case "halt":
		return []string{"halt " + m + " " + o.choose("kill", "stop"), "start " + m}
	case "pause":
		return []string{"fault pause m" + m, "fault resume m" + m}
	}
	return []string{"fault partition m" + m, "fault heal"}
}
