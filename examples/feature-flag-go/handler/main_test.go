package main

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// serveFlags starts a service that ignores the case of names.
func serveFlags(t *testing.T) map[string][]byte {
	flags := map[string][]byte{}
	serve(t, func(response http.ResponseWriter, incoming *http.Request) {
		name := strings.ToLower(incoming.URL.Path)
		switch {
		case incoming.Method == http.MethodPut:
			flags[name], _ = io.ReadAll(incoming.Body)
		case incoming.Method == http.MethodDelete:
			delete(flags, name)
		case flags[name] == nil:
			http.NotFound(response, incoming)
		default:
			_, _ = response.Write(flags[name])
		}
	})
	return flags
}

func serve(t *testing.T, handler http.HandlerFunc) {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	t.Setenv("FLAG_SERVICE_URL", server.URL)
}

func send(t *testing.T, requestType, id, properties string) error {
	_, err := handle(t.Context(), request{requestType, "stack/Shop/uuid", "Flag", id, []byte(properties)})
	return err
}

func TestAnotherSpellingOfTheNameFailsAndDeletesNothing(t *testing.T) {
	flags := serveFlags(t)
	created := send(t, "Create", "", `{"Name":"Checkout"}`)

	updated := send(t, "Update", "Checkout", `{"Name":"checkout"}`)
	deleted := send(t, "Delete", "checkout", `{"Name":"checkout"}`)

	if created != nil || updated == nil || deleted != nil || len(flags) != 1 {
		t.Fatal(created, updated, deleted, flags)
	}
}

func TestADeleteIgnoresInvalidProperties(t *testing.T) {
	flags := serveFlags(t)
	created := send(t, "Create", "", `{"Name":"checkout"}`)

	deleted := send(t, "Delete", "checkout", `{"Enabled":"on"}`)

	if created != nil || deleted != nil || len(flags) != 0 {
		t.Fatal(created, deleted, flags)
	}
}

func TestARedirectIsNoSuccess(t *testing.T) {
	serve(t, func(response http.ResponseWriter, incoming *http.Request) {
		if incoming.URL.Path != "/moved" {
			http.Redirect(response, incoming, "/moved", http.StatusMovedPermanently)
		}
	})

	if putFlag(t.Context(), "checkout", flag{}) == nil {
		t.Fatal("the PUT has become a GET")
	}
}
