import type { components } from './generated.js';

type Schemas = components['schemas'];

// The script types.mjs ships the schemas that this file names, and those that they refer to.
export type AcknowledgeResult = Schemas['AcknowledgeResult'];
export type Acknowledgement = Schemas['Acknowledgement'];
export type FetchPosition = Schemas['FetchPosition'];
export type LogRecord = Schemas['LogRecord'];
export type MemberSpec = Schemas['MemberSpec'];
export type Membership = Schemas['Membership'];
export type OffsetGap = Schemas['OffsetGap'];
export type PollRequest = Schemas['PollRequest'];
export type PollResult = Schemas['PollResult'];
export type Problem = Schemas['Problem'];
export type ProduceResult = Schemas['ProduceResult'];
export type ProducerIdentity = Schemas['Producer'];
export type ReceiveRequest = Schemas['ReceiveRequest'];
export type ReceiveResult = Schemas['ReceiveResult'];
export type ReceivedRecord = Schemas['ReceivedRecord'];
export type RecordInput = Schemas['RecordInput'];
export type TopicRecordPage = Schemas['TopicRecordPage'];
