/** Creates the document of a policy for grants. */
import { IResolveContext, Stack } from 'aws-cdk-lib';
import * as iam from 'aws-cdk-lib/aws-iam';

/**
 * Merges similar statements, unless that fails: aws-cdk-lib also merges a list token with other values, and then cannot
 * resolve it. Any other error occurs again when the caller resolves the document.
 */
export function createDocument(stack: Stack, statements: iam.PolicyStatement[]): iam.PolicyDocument {
  try {
    const merged = new MergedDocument(statements);
    stack.resolve(merged);
    return merged;
  } catch {
    return new iam.PolicyDocument({ statements, minimize: false });
  }
}

/**
 * Merging sorts ARNs by the numbers of their tokens, which differ between syntheses. The resolved document is sorted
 * again, but the order of its references would decide the policy's ID, and the order of other stacks' outputs.
 */
class MergedDocument extends iam.PolicyDocument {
  constructor(private readonly unmerged: iam.PolicyStatement[]) {
    super({ statements: unmerged, minimize: true });
  }

  public override resolve(context: IResolveContext): unknown {
    // Each search for references sets `preparing`, and so finds them in this order first.
    if (context.preparing) context.resolve(this.unmerged.map((statement) => statement.toStatementJson()));
    return super.resolve(context);
  }
}
