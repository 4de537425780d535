module kflare.dev/testing/stand-in

go 1.27.0
