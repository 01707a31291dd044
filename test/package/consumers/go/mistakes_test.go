package main

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aws/aws-cdk-go/awscdk/v2"
	"github.com/aws/aws-cdk-go/awscdk/v2/assertions"
	"github.com/aws/jsii-runtime-go"
	kit "github.com/cdk-custom-resource-kit/cdk-custom-resource-kit-go/customresourcekit"
)

// These tests make the mistakes of docs/start/getting-started-go.md and docs/internals/differences.md,
// and follow each fix.

type rule struct{ Port int }

var port, host, tls = jsii.String("port"), jsii.String("host"), jsii.String("tls")

func (s shop) server() kit.TypedCustomResource {
	return kit.NewTypedCustomResource(s.stack, jsii.String("Server"), &kit.TypedCustomResourceProps{
		Provider:     s.provider,
		ResourceType: jsii.String("Custom::Server"),
		Outputs: &map[string]kit.OutputType{
			"host": kit.OutputType_STRING,
			"port": kit.OutputType_NUMBER,
			"tls":  kit.OutputType_BOOLEAN,
		},
	})
}

// client declares a resource with the property "value".
func (s shop) client(id string, value any) kit.TypedCustomResource {
	return kit.NewTypedCustomResource(s.stack, &id, &kit.TypedCustomResourceProps{
		Provider:     s.provider,
		ResourceType: jsii.String("Custom::Client"),
		Properties:   &map[string]any{"value": value},
	})
}

func (s shop) findErrors(id string) string {
	var messages []string
	found := assertions.Annotations_FromStack(s.stack).FindError(jsii.String("/Shop/"+id), assertions.Match_AnyValue())
	for _, message := range *found {
		messages = append(messages, fmt.Sprint(message.Entry.Data))
	}
	return strings.Join(messages, "\n")
}

func TestEachLostValueIsAnErrorUntilItIsFixed(t *testing.T) {
	shop := newShop(t)
	server := shop.server()
	bytes, _ := json.Marshal(rule{Port: 443})
	number := server.GetAttNumber(port)
	cases := map[string]struct {
		mistake, fixed any
		id, fix        string
	}{
		"Address": {
			fmt.Sprintf("https://%v/x", server.GetAttString(host)), fmt.Sprintf("https://%s/x", *server.GetAttString(host)),
			"tokenIsLost", `fmt.Sprintf("%s", *value)`,
		},
		"Verb": {
			fmt.Sprintf("https://%s/x", any(server.GetAttString(host))), fmt.Sprintf("https://%s/x", *server.GetAttString(host)),
			"tokenIsLost", `fmt.Sprintf("%s", *value)`,
		},
		"Boolean": {
			fmt.Sprintf("tls=%v", server.GetAttBoolean(tls)), fmt.Sprintf("tls=%s", *server.GetAttString(tls)),
			"tokenIsLost", "GetAttString",
		},
		"Fixed": {
			fmt.Sprintf("db:%.0f", *number), "db:" + *awscdk.Token_AsString(number, nil),
			"tokenIsLost", "*awscdk.Token_AsString(value, nil)",
		},
		"Int": {
			"db:" + strconv.Itoa(int(*number)), "db:" + *awscdk.Token_AsString(number, nil),
			"tokenIsLost", "*awscdk.Token_AsString(value, nil)",
		},
		"Bytes": {bytes, string(bytes), "encodedInput", "string(bytes)"},
	}
	for name, one := range cases {
		shop.client(name, one.mistake)
		shop.client(name+"Fixed", one.fixed)
	}

	for name, one := range cases {
		message := shop.findErrors(name)
		acknowledge := `AcknowledgeWarning(jsii.String("cdk-custom-resource-kit:` + one.id + `"), nil)`
		if !strings.Contains(message, one.fix) || !strings.Contains(message, acknowledge) {
			t.Errorf("%s: %q lacks %s or %s", name, message, one.fix, acknowledge)
		}
		if message := shop.findErrors(name + "Fixed"); message != "" {
			t.Errorf("%s: the fix gets %q", name, message)
		}
	}
}

func TestANumberThatLooksLikeAnAddressCanBeAcknowledged(t *testing.T) {
	shop := newShop(t)
	client := shop.client("Client", "0xc000012340")

	awscdk.Annotations_Of(client).AcknowledgeWarning(jsii.String("cdk-custom-resource-kit:tokenIsLost"), nil)

	if message := shop.findErrors("Client"); message != "" {
		t.Error(message)
	}
}

func TestATimeAndADurationPassOnceTheyAreConverted(t *testing.T) {
	shop := newShop(t)

	expectMessage(t, []string{"Shop/Time", ".Format(time.RFC3339)"}, func() { shop.client("Time", time.Now()) })
	shop.client("Formatted", time.Now().Format(time.RFC3339))
	shop.client("Seconds", awscdk.Duration_Minutes(jsii.Number(1)).ToSeconds(nil))
}

func TestAStructPassesOnlyByPointer(t *testing.T) {
	shop := newShop(t)

	expectMessage(t, []string{"unaddressable value"}, func() { shop.client("Value", rule{Port: 443}) })
	shop.client("Pointer", &rule{Port: 443})

	assertions.Template_FromStack(shop.stack, nil).HasResourceProperties(jsii.String("Custom::Client"), map[string]any{
		"value": map[string]any{"Port": 443},
	})
}

func TestANilEntryVanishes(t *testing.T) {
	shop := newShop(t)

	shop.client("Client", map[string]any{"proxy": nil, "theme": ""})

	resources := *assertions.Template_FromStack(shop.stack, nil).FindResources(jsii.String("Custom::Client"), nil)
	value := (*resources["Client"])["Properties"].(map[string]any)["value"]
	if !reflect.DeepEqual(value, map[string]any{"theme": ""}) {
		t.Errorf("the property is %v", value)
	}
}
