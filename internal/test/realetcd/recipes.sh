# Typed before a recipe, after helpers.sh.

# fill writes the data of a large database. Slow disks stand in for most of its size.
fill() { [ $condition != large ] || lab load --writes 64 --size 64000 --clients 4; }

# strain slows the disks of a large database, or isolates m3.
strain() {
  case $condition in
    large) lab disk all slow 200ms ;;
    isolated) lab partition m3; lab until 'leader and leader != m3'; sleep 2 ;;
  esac
}

settle() { until etcdctl endpoint health; do sleep 1; done; }
repair() { lab heal; lab disk all ok; settle; }
status() { "$@" >/dev/null 2>&1; [ $? = 0 ] && echo ok || echo failed; }
size() { e $1 endpoint status -w json | jq '.[0].Status.dbSize'; }
