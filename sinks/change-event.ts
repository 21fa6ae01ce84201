/** Converts a record to the event format of DynamoDB's Lambda triggers, with values in DynamoDB JSON. */
import { marshalItem } from "../client/marshalling.js";
import type { StreamRecord } from "../client/index.js";

export function changeEvent(record: StreamRecord, streamArn: string, showsImages = true): object {
  const { dynamodb, userIdentity, covey } = record;
  const { keys, newImage, oldImage } = dynamodb;
  return {
    eventID: record.eventID,
    eventName: record.eventName,
    eventVersion: record.eventVersion,
    eventSource: record.eventSource,
    awsRegion: record.awsRegion,
    dynamodb: {
      ApproximateCreationDateTime: Math.floor(dynamodb.approximateCreationDateTime.getTime() / 1_000),
      Keys: marshalItem(keys, "keys"),
      ...(showsImages && newImage && { NewImage: marshalItem(newImage, "newImage") }),
      ...(showsImages && oldImage && { OldImage: marshalItem(oldImage, "oldImage") }),
      SequenceNumber: dynamodb.sequenceNumber,
      SizeBytes: dynamodb.sizeBytes,
      StreamViewType: dynamodb.streamViewType,
    },
    ...(userIdentity && { userIdentity }),
    ...(covey && { covey }),
    eventSourceARN: streamArn,
  };
}
