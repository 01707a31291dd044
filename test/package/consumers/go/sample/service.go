// The service for the Go sample of docs/providers/relay-provider.md, which run.sh puts beside this file. Each user is a file in
// the folder USERS.
package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

func locate(name string) string {
	return filepath.Join(os.Getenv("USERS"), name)
}

func ownerOf(name string) (string, error) {
	owner, err := os.ReadFile(locate(name))
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	return string(owner), err
}

func createOrAlter(name string, owner string) (map[string]any, error) {
	if found, _ := ownerOf(name); found != "" && found != owner {
		return nil, fmt.Errorf("%s has another owner", name)
	}
	return map[string]any{"Login": name + "@example.com"}, os.WriteFile(locate(name), []byte(owner), 0o600)
}

func drop(name string) error {
	return os.Remove(locate(name))
}
