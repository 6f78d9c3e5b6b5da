# stops at: available
lab site west add m2
lab site north add m3
lab site rtt 1ms
