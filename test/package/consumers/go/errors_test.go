package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aws/aws-cdk-go/awscdk/v2"
	"github.com/aws/jsii-runtime-go"
	kit "github.com/cdk-custom-resource-kit/cdk-custom-resource-kit-go/customresourcekit"
)

// These tests check that errors reach Go users with the construct's path and the names that they need for a fix.

type shop struct {
	stack    awscdk.Stack
	provider kit.ResourceProvider
}

func newShop(t *testing.T) shop {
	stack := awscdk.NewStack(awscdk.NewApp(nil), jsii.String("Shop"), nil)
	provider := kit.NewResourceProvider(stack, jsii.String("Provider"), &kit.ResourceProviderProps{
		Handler: databaseUserHandler(handlerFolder(t, "index.js")),
	})
	return shop{stack, provider}
}

func (s shop) user() kit.TypedCustomResource {
	return kit.NewTypedCustomResource(s.stack, jsii.String("User"), &kit.TypedCustomResourceProps{
		Provider:     s.provider,
		ResourceType: jsii.String("Custom::DatabaseUser"),
		Outputs:      &map[string]kit.OutputType{"arn": kit.OutputType_STRING},
	})
}

// catchMessage returns the first line of the call's panic.
func catchMessage(t *testing.T, call func()) (message string) {
	defer func() {
		cause := recover()
		if cause == nil {
			t.Fatal("expected a panic, got none")
		}
		message, _, _ = strings.Cut(fmt.Sprint(cause), "\n")
	}()
	call()
	return ""
}

func expectMessage(t *testing.T, fragments []string, call func()) {
	t.Helper()
	message := catchMessage(t, call)
	for _, fragment := range fragments {
		if !strings.Contains(message, fragment) {
			t.Errorf("%q does not contain %q", message, fragment)
		}
	}
}

func TestAnOutputThatIsNotDeclared(t *testing.T) {
	user := newShop(t).user()

	expectMessage(t, []string{"Shop/User", "anr", "arn"}, func() {
		user.GetAttString(jsii.String("anr"))
	})
}

func TestAnOutputOfAnotherType(t *testing.T) {
	user := newShop(t).user()

	expectMessage(t, []string{"Shop/User", "arn", "GetAttNumber", "GetAttString"}, func() {
		user.GetAttNumber(jsii.String("arn"))
	})
}

func TestAPropertyThatCannotBeSent(t *testing.T) {
	shop := newShop(t)

	expectMessage(t, []string{"Shop/Wait", "properties.for", "Duration", "ToSeconds(nil)"}, func() {
		kit.NewTypedCustomResource(shop.stack, jsii.String("Wait"), &kit.TypedCustomResourceProps{
			Provider:     shop.provider,
			ResourceType: jsii.String("Custom::Wait"),
			Properties:   &map[string]any{"for": awscdk.Duration_Minutes(jsii.Number(1))},
		})
	})
}

func TestAMissingProperty(t *testing.T) {
	shop := newShop(t)

	expectMessage(t, []string{"TypedCustomResourceProps.ResourceType", "required"}, func() {
		kit.NewTypedCustomResource(shop.stack, jsii.String("User"), &kit.TypedCustomResourceProps{Provider: shop.provider})
	})
}

func TestAHandlerThatIsNotBuilt(t *testing.T) {
	shop := newShop(t)
	missing := handlerFolder(t, "index.js") + "/built"

	expectMessage(t, []string{"Shop/Other", missing}, func() {
		kit.NewResourceProvider(shop.stack, jsii.String("Other"), &kit.ResourceProviderProps{Handler: databaseUserHandler(missing)})
	})
}
