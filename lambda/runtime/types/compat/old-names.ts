/** Deprecated type names that handlers written for earlier versions still import. */
import type { NameOf, ResultWith } from '../handlers';
import type { HandlerResult, PhysicalResourceRequest, ResourceRequest } from '../requests';

/** @deprecated use `ResourceRequest` */
export type ContractRequest<Input, P> = ResourceRequest<P, NameOf<Input>>;

/** @deprecated use `PhysicalResourceRequest` */
export type ContractPhysicalRequest<Input, P> = PhysicalResourceRequest<P, NameOf<Input>>;

/** @deprecated use `ResultWith` */
export type ContractResult<O> = ResultWith<O>;

/** @deprecated use `ResultWith` */
export interface ResultWithOutputs<O> extends HandlerResult<O> {
  readonly outputs: O;
}
