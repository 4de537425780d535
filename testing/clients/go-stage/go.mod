module kflare.dev/testing/clients/stage

go 1.27.0
