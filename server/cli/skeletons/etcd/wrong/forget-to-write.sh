# stops at: written
lab kill follower
