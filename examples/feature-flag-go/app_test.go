package main

import (
	"cmp"
	"os"
	"os/exec"
	"testing"

	"github.com/aws/aws-cdk-go/awscdk/v2"
	"github.com/aws/jsii-runtime-go"
)

func TestTheHandlerIsSafe(t *testing.T) {
	folder, assembly := t.TempDir(), t.TempDir()
	run(t, "go", "build", "-o", folder+"/bootstrap", "./handler")

	app := awscdk.NewApp(&awscdk.AppProps{Outdir: jsii.String(assembly)})
	addStack(app, folder)
	app.Synth(nil)

	run(t, "npx", "cdk-custom-resource-kit", "check", assembly, "FeatureFlag", "Flag",
		"--env", "FLAG_SERVICE_URL="+cmp.Or(os.Getenv("TEST_SERVICE_URL"), "http://127.0.0.1:4003"),
		"--example", `{"Enabled":false}`, "--example", `{"Name":"other"}`, "--require", "ownership",
		"--observe", `curl --silent --show-error --fail "$FLAG_SERVICE_URL/flags/$PHYSICAL_ID"`)
}

func run(t *testing.T, program string, arguments ...string) {
	t.Helper()
	output, err := exec.Command(program, arguments...).CombinedOutput()
	t.Logf("%s", output)
	if err != nil {
		t.Fatal(err)
	}
}
