import { listComparedTypes } from '../../../../local/cli/handler-file/compared-types';

test.each([
  ['if (event.ResourceType === "Custom::A") {}', 'A'],
  ["if (event?.ResourceType != 'Custom::A' && `Custom::B` !== event['ResourceType']) {}", 'A,B'],
  ['if(e.ResourceType=="Custom::A"||e.ResourceType=="Custom::A"){}', 'A'],
  ['const handlers = { "Custom::A": a };\nhandlers[request.resourceType]?.(request);', 'A'],
  ['NOTE: Final[str] = "Custom::A"\nok = request.resource_type in [NOTE]', 'A'],
  ['# if event["ResourceType"] == "Custom::A":', 'A'],
  ['// Handles Custom::A.\nlog(`Custom::A got ${event.ResourceType}`);', ''],
  ['if (resource.Type === "Custom::A") {}', ''],
  ['if (event.ResourceType.startsWith("Custom::")) {}', ''],
  ['const type = request.ResourceType;\nconst isRoutine = type === "Custom::DeployTask";', ''],
])('%j may compare the type with [%s]', (source, expected) => {
  const names = listComparedTypes(source).map((type) => type.slice('Custom::'.length));

  expect(names.join()).toBe(expected);
});
