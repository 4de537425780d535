package gateway

import (
	"encoding/json"
	"net/http"
	"os"
)

// sandboxState is the part of the sandbox's Cloudflare that decides where a request goes.
type sandboxState struct {
	// By zone ID.
	Records map[string][]struct {
		Type, Name, Content string
		Proxied             bool
	} `json:"dns_records"`
	// By tunnel ID. Each has the version and config that cloudflared expects in an update.
	Configurations map[string]json.RawMessage `json:"tunnel_configurations"`
}

func readSandbox() (state sandboxState, err error) {
	response, err := http.Get(os.Getenv("CONTROL_URL") + "/state")
	if err != nil {
		return state, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&state)
	return state, err
}

// target follows the proxied CNAME of a name, if it has one.
func (s sandboxState) target(name string) string {
	for _, records := range s.Records {
		for _, record := range records {
			if record.Name == name && record.Type == "CNAME" && record.Proxied {
				return record.Content
			}
		}
	}
	return name
}
