etcdutl snapshot status snapshot.db
lab download snapshot.db
