module kflare.dev/testing/cloudflared

// Supported releases of cloudflared are built with Go 1.26, and reject the names of Unicode classes that 1.27 adds.
go 1.26
