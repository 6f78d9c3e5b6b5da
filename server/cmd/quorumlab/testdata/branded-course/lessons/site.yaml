name: R&D <Platform> School
logo: logo.svg
