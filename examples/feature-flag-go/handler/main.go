// The function that creates, updates and deletes a feature flag.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"path"

	"github.com/aws/aws-lambda-go/lambda"
)

type request struct {
	RequestType, StackID, LogicalResourceID, PhysicalResourceID string

	ResourceProperties json.RawMessage // A Delete must succeed for invalid properties, too.
}

type properties struct {
	Name    string
	Enabled bool `json:",string"` // Booleans and numbers arrive as strings.
}

type result struct {
	PhysicalResourceID string
	Data               map[string]any
}

func handle(ctx context.Context, event request) (result, error) {
	// Without the stack's UUID, which changes when you retry a failed first deployment.
	owner := path.Dir(event.StackID) + "/" + event.LogicalResourceID + "/"

	if event.RequestType == "Delete" {
		found, err := findFlag(ctx, event.PhysicalResourceID)
		if err != nil || found == nil || found.Owner != owner+event.PhysicalResourceID {
			return result{}, err // A flag that is gone, or has another owner, is no error.
		}
		return result{}, deleteFlag(ctx, event.PhysicalResourceID)
	}

	// Create and Update are the same, because a request can be repeated, and a flag can be deleted by hand.
	var wanted properties
	if err := json.Unmarshal(event.ResourceProperties, &wanted); err != nil {
		return result{}, err
	}
	owner += wanted.Name // The service may take two spellings for one name.
	found, err := findFlag(ctx, wanted.Name)
	if err != nil {
		return result{}, err
	}
	if found != nil && found.Owner != owner {
		return result{}, fmt.Errorf("flag %q has another owner, so choose another name", wanted.Name)
	}
	err = putFlag(ctx, wanted.Name, flag{Owner: owner, Enabled: wanted.Enabled})
	return result{PhysicalResourceID: wanted.Name, Data: map[string]any{"Url": flagURL(wanted.Name)}}, err
}

func main() {
	lambda.Start(handle) // Without cfn.LambdaWrap, which would send a second response.
}
