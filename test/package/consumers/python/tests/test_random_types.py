"""A value of a random nested type reaches the handler on each way. `FUZZ_SEED` selects other types.

run.sh runs this file again with the oldest pydantic that the manual allows.
"""

import contextlib
import os

import pytest
from aws_cdk.assertions import Annotations, Match, Template
from custom_resource_kit.cdk import define_construct
from custom_resource_kit.testing import LocalResource
from defined import import_provider
from pydantic_core import SchemaError
from random_types import Builder, describe
from test_one_model import a_handler, send, stringify

COUNT = 200


def build_samples():
    """Returns the older and the newer sample of each seed."""
    samples = {}
    for index in range(COUNT):
        seed = f"{os.environ.get('FUZZ_SEED', '20270105')}-{index}"
        # pydantic 2.8 cannot define a few of the types.
        with contextlib.suppress(SchemaError):
            samples[seed] = [Builder(seed, is_newer=one).build_properties() for one in (False, True)]
    return samples


SAMPLES = build_samples()


@pytest.mark.parametrize("seed", SAMPLES)
def test_a_value_arrives_equal_from_a_test_and_in_a_delete_after_a_new_required_field(seed):
    [older, newer], received = SAMPLES[seed], []

    LocalResource(a_handler(older.hint, received)).create(older.given)
    send(a_handler(newer.hint, received), "Delete", older.given, PhysicalResourceId="acme")

    assert [describe(one) for one in received] == [describe(older.value), describe(newer.value)]


@pytest.mark.parametrize("form", ["JSON", "instances"])
def test_a_value_arrives_equal_from_the_stack_or_is_rejected_with_its_path(stack, form):
    samples, provider = {}, import_provider(stack)
    for index, (seed, [sample, _]) in enumerate(SAMPLES.items()):
        arguments = sample.given if form == "JSON" else vars(sample.value)
        try:
            define_construct("Custom::Case", sample.hint)(stack, f"Case{index}", provider=provider, **arguments)
            samples[f"Case{index}"] = sample
        except TypeError as error:
            # An instance holds what its `Json` field has decoded, and the handler expects the string.
            assert form == "instances" and "invalid: properties.content" in str(error) and "JSON" in str(error), seed

    resources = Template.from_stack(stack).to_json()["Resources"]
    assert Annotations.from_stack(stack).find_warning("*", Match.any_value()) == []
    assert len(samples) > COUNT * (0.95 if form == "JSON" else 0.5)
    for name, sample in samples.items():
        received = []
        send(a_handler(sample.hint, received), "Create", stringify(resources[name]["Properties"]))
        assert [describe(one) for one in received] == [describe(sample.value)], name
