package gateway

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"

	"github.com/cloudflare/cloudflared/connection"
	"github.com/cloudflare/cloudflared/tunnelrpc/pogs"
)

// sandboxState is the part of the sandbox's Cloudflare that decides where a request goes.
type sandboxState struct {
	// By zone ID.
	Records map[string][]struct {
		Type, Name, Content string
		Proxied             bool
	} `json:"dns_records"`
	// By tunnel ID.
	Configurations map[string]tunnelConfiguration `json:"tunnel_configurations"`
}

// tunnelConfiguration has the same form in the sandbox and in an update for cloudflared.
type tunnelConfiguration struct {
	Version int32           `json:"version"`
	Config  json.RawMessage `json:"config"`
}

func callSandbox(method, url string, body []byte, result any) error {
	request, err := http.NewRequest(method, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+os.Getenv("API_TOKEN"))
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(response.Body)
		return fmt.Errorf("%s %s: %s: %s", method, url, response.Status, text)
	}
	return json.NewDecoder(response.Body).Decode(result)
}

func readSandbox() (state sandboxState, err error) {
	err = callSandbox(http.MethodGet, os.Getenv("CONTROL_URL")+"/state", nil, &state)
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

// authenticate compares what cloudflared presents with the tunnel's token in the sandbox.
func authenticate(auth pogs.TunnelAuth, tunnel string) error {
	var response struct{ Result string }
	url := fmt.Sprintf("%s/accounts/%s/cfd_tunnel/%s/token", os.Getenv("CLOUDFLARE_API_URL"), auth.AccountTag, tunnel)
	if err := callSandbox(http.MethodGet, url, nil, &response); err != nil {
		return err
	}
	text, err := base64.StdEncoding.DecodeString(response.Result)
	var token connection.TunnelToken
	if err := errors.Join(err, json.Unmarshal(text, &token)); err != nil {
		return err
	}
	if !bytes.Equal(token.TunnelSecret, auth.TunnelSecret) {
		return errors.New("Unauthorized: Invalid tunnel secret")
	}
	return nil
}

// connectorReport is what the sandbox has last been sent about a connector, and shows to kflare.
type connectorReport struct {
	ID            string `json:"id,omitempty"`
	Connections   int    `json:"connections"`
	ConfigVersion int32  `json:"config_version"`
}

func (r *connectorReport) update(tunnel string, connections int, version int32) {
	if connections == r.Connections && (version == r.ConfigVersion || connections == 0) {
		return
	}
	method := http.MethodPatch
	// The sandbox ends a connector with its last connection, so one that reconnects is a new one.
	if r.Connections == 0 {
		method, r.ID = http.MethodPost, ""
	}
	r.Connections, r.ConfigVersion = connections, version
	body, _ := json.Marshal(r)
	var created struct{ ID string }
	if err := callSandbox(method, os.Getenv("CONTROL_URL")+"/tunnels/"+tunnel+"/connectors", body, &created); err != nil {
		log.Printf("edge: %v", err)
	}
	if method == http.MethodPost {
		r.ID = created.ID
	}
}
