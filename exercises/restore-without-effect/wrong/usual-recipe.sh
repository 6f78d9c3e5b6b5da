# stops at: data
./restore.sh
