"""Random values go through synthesis, CloudFormation's strings and the handler. `FUZZ_SEED` selects others."""

import json
import os
import subprocess
import sys
from collections import Counter
from types import SimpleNamespace

import random_values
from aws_cdk.assertions import Annotations, Match, Template
from custom_resource_kit import Handler


def stringify(value):
    """Resolves a property as CloudFormation does."""
    if isinstance(value, dict):
        return "acme" if "Fn::ImportValue" in value else {name: stringify(one) for name, one in value.items()}
    if isinstance(value, list):
        return [stringify(element) for element in value]
    return value if isinstance(value, str) else json.dumps(value)


def send_create(case, properties):
    """Returns the value that the handler gets."""
    handler, received = Handler(case.kind), []
    handler.apply(lambda request: received.append(request.properties.value))
    event = {
        "RequestType": "Create",
        "RequestId": case.id,
        "StackId": "arn:aws:cloudformation:eu-west-1:123456789012:stack/Shop/1",
        "LogicalResourceId": case.id,
        "ResourceType": "Custom::Case",
        "ResponseURL": "https://responses.invalid/unused",
        "ResourceProperties": stringify(properties),
    }
    response = handler(event, SimpleNamespace(get_remaining_time_in_millis=lambda: 30_000))
    assert response["Status"] == "SUCCESS", response
    return received[0]


def test_each_value_arrives_equal_or_is_reported(stack):
    cases = random_values.declare_cases(stack)
    resources = Template.from_stack(stack).to_json()["Resources"]
    warnings = Annotations.from_stack(stack).find_warning("*", Match.string_like_regexp("arrivesAsOtherClass"))
    warned = {warning.id.rpartition("/")[2] for warning in warnings}

    outcomes = Counter()
    for case in cases:
        outcome = "rejected" if case.error else "warned" if case.id in warned else "equal"
        outcomes[outcome] += 1
        assert outcome == "equal" or case.is_ambiguous, case
        if outcome != "rejected":
            assert (send_create(case, resources[case.id]["Properties"]) == case.value) == (outcome == "equal"), case

    assert outcomes["equal"] > len(cases) / 2 and outcomes["warned"] > 0 and outcomes["rejected"] > 0


def test_processes_with_different_hash_seeds_write_the_same_template():
    processes = [
        subprocess.Popen(
            [sys.executable, random_values.__file__], env={**os.environ, "PYTHONHASHSEED": seed}, stdout=subprocess.PIPE
        )
        for seed in ("1", "2")
    ]

    first, second = (process.communicate()[0] for process in processes)

    assert first == second
    assert len(json.loads(first)["Resources"]) > random_values.COUNT / 2
