show() { stat -c '%n %U %a %Y' "$@"; }
mkdir -p data/member into exact unpacked
echo 1 > data/member/db; ln -s member/db data/link
chmod -R 700 data; chown -R daemon:daemon data; touch -d @1000000 data/member/db data/member data
cp -a data all; show all all/member/db; readlink all/link
cp -a data/. into; ls -1 into
cp -rT data exact; ls -1 exact
cp -rL data followed; stat -c %F followed/link
cp -p data/link kept; show kept
cp --preserve=ownership -t exact kept; stat -c %U exact/kept
cp kept missing/; echo $?
echo 2 > all/member/db; rm all/link; cp -rnT data all; cat all/link
tar czf data.tgz data; tar xf data.tgz -C unpacked --strip-components 1; show unpacked/member/db
tar tf data.tgz --wildcards '*/db'
tar tf data.tgz --exclude member | sort
long=$(printf 'n%.0s' $(seq 120)); touch $long; tar cf - $long | tar tf - | wc -c
install -d -m 0700 -o daemon -g daemon made; install -D kept made/bin/tool -o daemon; stat -c '%n %U %a' made made/bin/tool
sha256sum kept data.tgz > sums; rm data.tgz; sha256sum --check --ignore-missing sums
