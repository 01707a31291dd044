// The CDK app, which declares one feature flag.
package main

import (
	"github.com/aws/aws-cdk-go/awscdk/v2"
	"github.com/aws/aws-cdk-go/awscdk/v2/awslambda"
	"github.com/aws/jsii-runtime-go"
	kit "github.com/cdk-custom-resource-kit/cdk-custom-resource-kit-go/customresourcekit"
)

// addStack declares the flag. The folder contains the function's bootstrap.
func addStack(app awscdk.App, folder string) {
	stack := awscdk.NewStack(app, jsii.String("FeatureFlag"), nil)

	function := awslambda.NewFunction(stack, jsii.String("Function"), &awslambda.FunctionProps{
		Code:        awslambda.Code_FromAsset(jsii.String(folder), nil),
		Handler:     jsii.String("bootstrap"),
		Runtime:     awslambda.Runtime_PROVIDED_AL2023(),
		Timeout:     awscdk.Duration_Seconds(jsii.Number(30)),
		Environment: &map[string]*string{"FLAG_SERVICE_URL": jsii.String("https://flags.example.com")},
	})
	flag := kit.NewTypedCustomResource(stack, jsii.String("Flag"), &kit.TypedCustomResourceProps{
		Provider:     kit.NewRelayProvider(stack, jsii.String("Provider"), &kit.RelayProviderProps{Handler: function}),
		ResourceType: jsii.String("Custom::FeatureFlag"),
		Properties:   &map[string]any{"Name": "new-checkout", "Enabled": true},
		NamedBy:      jsii.Strings("Name"),
		Outputs:      &map[string]kit.OutputType{"Url": kit.OutputType_STRING},
	})

	awscdk.NewCfnOutput(stack, jsii.String("Url"), &awscdk.CfnOutputProps{Value: flag.GetAttString(jsii.String("Url"))})
}

func main() {
	defer jsii.Close()

	app := awscdk.NewApp(nil)
	addStack(app, "build")
	app.Synth(nil)
}
