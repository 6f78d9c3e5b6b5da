package jq

import "sync"

// prelude defines in jq's own language what needs no more.
const prelude = `
def map(f): [.[] | f];
def select(f): if f then . else empty end;
def recurse: ..;
def recurse(f): def r: ., (f | r); r;
def recurse(f; cond): def r: ., (f | select(cond) | r); r;
def values: select(. != null);
def nulls: select(. == null);
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type | . == "array" or . == "object");
def scalars: select(type | . != "array" and . != "object");
def map_values(f): .[] |= f;
def to_entries: [keys_unsorted[] as $k | {key: $k, value: .[$k]}];
def from_entries: reduce .[] as $x ({}; . + {($x | if .key == null then .k // .name // .Name // .K // .Key else .key end):
  ($x | if has("value") then .value elif has("v") then .v else .Value end)});
def with_entries(f): to_entries | map(f) | from_entries;
def range($n): range(0; $n);
def while(cond; update): def w: if cond then ., (update | w) else empty end; w;
def until(cond; update): def u: if cond then . else (update | u) end; u;
def repeat(f): def r: f, r; r;
def any: any(.[]; .);
def all: all(.[]; .);
def any(f): any(.[]; f);
def all(f): all(.[]; f);
def any(g; f): isempty(first(g | f | select(.))) | not;
def all(g; f): isempty(first(g | f | select(. | not)));
def add(f): reduce f as $x (null; . + $x);
def add: add(.[]);
def first: .[0];
def last: .[-1];
def last(f): reduce f as $x ([]; [$x]) | .[];
def nth($n): .[$n];
def nth($n; f): if $n < 0 then error("Out of bounds negative array index") else last(limit($n + 1; f)) end;
def in(o): . as $x | o | has($x);
def inside(o): . as $x | o | contains($x);
def del(f): delpaths([path(f)]);
def paths: paths(true);
def paths(f): path(.. | select(f)) | select(length > 0);
def leaf_paths: paths(scalars);
def pick(f): . as $all | reduce path(f) as $p (null; setpath($p; $all | getpath($p)));
def join($with): reduce .[] as $x (null; (if . == null then "" else . + $with end) + ($x | if type == "boolean" or type == "number" then tojson else . // "" end)) // "";
def flatten: flatten(1e9);
def index($x): indices($x) | .[0];
def rindex($x): indices($x) | .[-1:][0];
def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def todateiso8601: todate;
def fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def fromdate: fromdateiso8601;
def date: todate;
def finites: select(isinfinite or isnan | not);
def normals: select(isnormal);
def tostream: path(def r: (.[]? | r), .; r) as $p | getpath($p) | reduce path(.[]?) as $q ([$p, .]; [$p + $q]);
def fromstream(f): foreach f as $i ({x: null, e: false}; (if .e then {x: null, e: false} end) | if $i | length == 2
  then (.e = ($i[0] | length == 0)) | .x = (.x | setpath($i[0]; $i[1])) else .e = ($i[0] | length == 1) end; select(.e) | .x);
def truncate_stream(f): . as $n | null | f | . as $i | if .[0] | length > $n then setpath([0]; .[0][$n:]) else empty end;
def match($re): match($re; null);
def match($re; $flags): _match($re; $flags) | .[];
def test($re): test($re; null);
def test($re; $flags): _match($re; $flags) | length > 0;
def capture($re): capture($re; null);
def capture($re; $flags): match($re; $flags) | [.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries;
def scan($re): scan($re; null);
def scan($re; $flags): match($re; "g" + $flags) | if .captures | length > 0 then [.captures[].string] else .string end;
def split($re; $flags): . as $s | [foreach (match($re; "g" + $flags), null) as $m ([0, null];
  if $m == null then [0, $s[.[0]:]] else [$m.offset + $m.length, $s[.[0]:$m.offset]] end; .[1])];
def splits($re): splits($re; null);
def splits($re; $flags): split($re; $flags) | .[];
def sub($re; f): sub($re; f; "");
def gsub($re; f): sub($re; f; "g");
def gsub($re; f; $flags): sub($re; f; "g" + $flags);
def sub($re; f; $flags): . as $s | (reduce match($re; $flags) as $m ([0, ""];
  [$m.offset + $m.length, .[1] + $s[.[0]:$m.offset] + ([$m.captures[] | select(.name != null) | {key: .name, value: .string}] | from_entries | f)])) | .[1] + $s[.[0]:];
def combinations: if length == 0 then [] else .[0][] as $x | .[1:] | combinations as $rest | [$x] + $rest end;
def combinations(n): . as $x | [range(n)] | map($x) | combinations;
def walk(f): def w: if type == "object" then map_values(w) elif type == "array" then map(w) else . end | f; w;
def env: $ENV;
def transpose: (map(length) | max // 0) as $n | . as $in | [range($n) as $i | [$in[][$i]]];
def IN(s): any(s == .; .);
def IN(src; s): any(src == s; .);
def INDEX(f): INDEX(.[]; f);
def INDEX(s; f): reduce s as $x ({}; .[$x | f | tostring] |= $x);
def inputs: def r: (try input catch (if . == "No more inputs" then empty else error end)) | (., r); r;
def halt_error: halt_error(5);
def error: error(.);
def min: min_by(.);
def max: max_by(.);
def sort: sort_by(.);
def unique: unique_by(.);
def have_literal_numbers: true;
def debug(f): (f | debug | empty), .;
def abs: if type != "number" then error("\(type) (\(tojson)) has no absolute value") elif . < 0 then -. else . end;
def toarray: if type == "array" then . else [.] end;
def skip($n; f): foreach f as $x ($n; . - 1; if . < 0 then $x else empty end);
def input_line_number: 0;
`

// definitions are the functions of the prelude by their names.
var definitions = sync.OnceValue(func() map[string]*node {
	all := map[string]*node{}
	for n := parse(prelude+".", nil); n.kind == kDefine; n = n.b {
		all[signature(n)] = n
	}
	return all
})
