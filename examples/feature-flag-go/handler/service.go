package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
)

type flag struct {
	Owner   string `json:"owner"`
	Enabled bool   `json:"enabled"`
}

var errNotFound = errors.New("not found")

// The default client would follow a redirect with a GET, and so report a PUT or a DELETE that has not happened.
var client = http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}

// findFlag returns nil if the flag does not exist.
func findFlag(ctx context.Context, name string) (*flag, error) {
	reply, err := call(ctx, http.MethodGet, name, nil)
	if errors.Is(err, errNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	found := &flag{}
	return found, json.Unmarshal(reply, found)
}

func putFlag(ctx context.Context, name string, wanted flag) error {
	body, err := json.Marshal(wanted)
	if err != nil {
		return err
	}
	_, err = call(ctx, http.MethodPut, name, body)
	return err
}

func deleteFlag(ctx context.Context, name string) error {
	_, err := call(ctx, http.MethodDelete, name, nil)
	if errors.Is(err, errNotFound) {
		return nil
	}
	return err
}

func flagURL(name string) string {
	return os.Getenv("FLAG_SERVICE_URL") + "/flags/" + url.PathEscape(name)
}

func call(ctx context.Context, method string, name string, body []byte) ([]byte, error) {
	outgoing, err := http.NewRequestWithContext(ctx, method, flagURL(name), bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	outgoing.Header.Set("Content-Type", "application/json")

	response, err := client.Do(outgoing)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()

	if response.StatusCode == http.StatusNotFound {
		return nil, fmt.Errorf("%s of flag %q: %w", method, name, errNotFound)
	}
	if response.StatusCode >= 300 {
		return nil, fmt.Errorf("%s of flag %q: %s", method, name, response.Status)
	}
	return io.ReadAll(response.Body)
}
