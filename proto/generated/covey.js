/* eslint-disable */
// Made by `npm run proto` from the .proto files. Do not edit.
/*eslint-disable block-scoped-var, id-length, no-control-regex, no-magic-numbers, no-mixed-operators, no-prototype-builtins, no-redeclare, no-shadow, no-var, sort-vars, default-case, jsdoc/require-param*/
import { Buffer as $Buffer } from "node:buffer";
import $protobuf from "protobufjs/minimal.js";


// Reads 64-bit integers as numbers.
class $Reader extends $protobuf.BufferReader {
    constructor(bytes) {
        super($Buffer.isBuffer(bytes) ? bytes : $Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength));
    }

    static create(bytes) {
        return new $Reader(bytes);
    }

    mapKey() {
        return this.stringVerify();
    }

    uint64() {
        // Most are below 2^28: four bytes need no 64-bit arithmetic.
        let value = 0, position = this.pos;
        for (let shift = 0; shift < 28 && position < this.len; shift += 7) {
            const byte = this.buf[position++];
            value |= (byte & 127) << shift;
            if (byte < 128) {
                this.pos = position;
                return value;
            }
        }
        return $number(super.uint64());
    }

    int64() {
        return $number(super.int64());
    }

    sint64() {
        return $number(super.sint64());
    }

    fixed64() {
        return $number(super.fixed64());
    }

    sfixed64() {
        return $number(super.sfixed64());
    }
}

export { $Reader as NumberReader };

function $number(value) {
    return typeof value === "number" ? value : value.toNumber();
}

const $Writer = $protobuf.Writer, $util = $protobuf.util;
const $Object = $util.global.Object, $undefined = $util.global.undefined, $Error = $util.global.Error, $RangeError = $util.global.RangeError;

const $root = $protobuf.roots["covey"] || ($protobuf.roots["covey"] = {});

export const covey = $root.covey = (() => {

    const covey = {};

    covey.v1 = (function() {

        const v1 = {};

        v1.AttributeValue = (function() {

            const AttributeValue = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            AttributeValue.prototype.stringValue = null;
            AttributeValue.prototype.numberValue = null;
            AttributeValue.prototype.binaryValue = null;
            AttributeValue.prototype.boolValue = null;
            AttributeValue.prototype.nullValue = null;
            AttributeValue.prototype.listValue = null;
            AttributeValue.prototype.mapValue = null;
            AttributeValue.prototype.stringSetValue = null;
            AttributeValue.prototype.numberSetValue = null;
            AttributeValue.prototype.binarySetValue = null;

            let $oneOfFields;

            $Object.defineProperty(AttributeValue.prototype, "value", {
                get: $util.oneOfGetter($oneOfFields = ["stringValue", "numberValue", "binaryValue", "boolValue", "nullValue", "listValue", "mapValue", "stringSetValue", "numberSetValue", "binarySetValue"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            AttributeValue.create = function(properties) {
                return new AttributeValue(properties);
            };

            AttributeValue.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.stringValue != null && $Object.hasOwnProperty.call(message, "stringValue"))
                    writer.uint32(10).string(message.stringValue);
                if (message.numberValue != null && $Object.hasOwnProperty.call(message, "numberValue"))
                    writer.uint32(18).string(message.numberValue);
                if (message.binaryValue != null && $Object.hasOwnProperty.call(message, "binaryValue"))
                    writer.uint32(26).bytes(message.binaryValue);
                if (message.boolValue != null && $Object.hasOwnProperty.call(message, "boolValue"))
                    writer.uint32(32).bool(message.boolValue);
                if (message.nullValue != null && $Object.hasOwnProperty.call(message, "nullValue"))
                    writer.uint32(40).bool(message.nullValue);
                if (message.listValue != null && $Object.hasOwnProperty.call(message, "listValue"))
                    $root.covey.v1.ListValue.encode(message.listValue, writer.uint32(50).fork(), _depth + 1).ldelim();
                if (message.mapValue != null && $Object.hasOwnProperty.call(message, "mapValue"))
                    $root.covey.v1.MapValue.encode(message.mapValue, writer.uint32(58).fork(), _depth + 1).ldelim();
                if (message.stringSetValue != null && $Object.hasOwnProperty.call(message, "stringSetValue"))
                    $root.covey.v1.StringSet.encode(message.stringSetValue, writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.numberSetValue != null && $Object.hasOwnProperty.call(message, "numberSetValue"))
                    $root.covey.v1.NumberSet.encode(message.numberSetValue, writer.uint32(74).fork(), _depth + 1).ldelim();
                if (message.binarySetValue != null && $Object.hasOwnProperty.call(message, "binarySetValue"))
                    $root.covey.v1.BinarySet.encode(message.binarySetValue, writer.uint32(82).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            AttributeValue.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.AttributeValue();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.stringValue = reader.stringVerify();
                            message.value = "stringValue";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.numberValue = reader.stringVerify();
                            message.value = "numberValue";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.binaryValue = reader.bytes();
                            message.value = "binaryValue";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            message.boolValue = reader.bool();
                            message.value = "boolValue";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            message.nullValue = reader.bool();
                            message.value = "nullValue";
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            message.listValue = $root.covey.v1.ListValue.decode(reader, reader.size(), $undefined, _depth + 1, message.listValue);
                            message.value = "listValue";
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            message.mapValue = $root.covey.v1.MapValue.decode(reader, reader.size(), $undefined, _depth + 1, message.mapValue);
                            message.value = "mapValue";
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            message.stringSetValue = $root.covey.v1.StringSet.decode(reader, reader.size(), $undefined, _depth + 1, message.stringSetValue);
                            message.value = "stringSetValue";
                            continue;
                        }
                    case 9: {
                            if (wireType !== 2)
                                break;
                            message.numberSetValue = $root.covey.v1.NumberSet.decode(reader, reader.size(), $undefined, _depth + 1, message.numberSetValue);
                            message.value = "numberSetValue";
                            continue;
                        }
                    case 10: {
                            if (wireType !== 2)
                                break;
                            message.binarySetValue = $root.covey.v1.BinarySet.decode(reader, reader.size(), $undefined, _depth + 1, message.binarySetValue);
                            message.value = "binarySetValue";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return AttributeValue;
        })();

        v1.ListValue = (function() {

            const ListValue = function (properties) {
                this.values = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListValue.prototype.values = $util.emptyArray;

            ListValue.create = function(properties) {
                return new ListValue(properties);
            };

            ListValue.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.values != null && message.values.length)
                    for (let i = 0; i < message.values.length; ++i)
                        $root.covey.v1.AttributeValue.encode(message.values[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListValue.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListValue();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.values && message.values.length))
                                message.values = [];
                            message.values.push($root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListValue;
        })();

        v1.MapValue = (function() {

            const MapValue = function (properties) {
                this.attributes = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            MapValue.prototype.attributes = $util.emptyObject;

            MapValue.create = function(properties) {
                return new MapValue(properties);
            };

            MapValue.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributes != null && $Object.hasOwnProperty.call(message, "attributes"))
                    for (let keys = $Object.keys(message.attributes), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.attributes[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            MapValue.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.MapValue();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.attributes === $util.emptyObject)
                                message.attributes = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.attributes, key);
                            message.attributes[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return MapValue;
        })();

        v1.StringSet = (function() {

            const StringSet = function (properties) {
                this.values = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            StringSet.prototype.values = $util.emptyArray;

            StringSet.create = function(properties) {
                return new StringSet(properties);
            };

            StringSet.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.values != null && message.values.length)
                    for (let i = 0; i < message.values.length; ++i)
                        writer.uint32(10).string(message.values[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            StringSet.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.StringSet();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.values && message.values.length))
                                message.values = [];
                            message.values.push(reader.stringVerify());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return StringSet;
        })();

        v1.NumberSet = (function() {

            const NumberSet = function (properties) {
                this.values = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            NumberSet.prototype.values = $util.emptyArray;

            NumberSet.create = function(properties) {
                return new NumberSet(properties);
            };

            NumberSet.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.values != null && message.values.length)
                    for (let i = 0; i < message.values.length; ++i)
                        writer.uint32(10).string(message.values[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            NumberSet.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.NumberSet();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.values && message.values.length))
                                message.values = [];
                            message.values.push(reader.stringVerify());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return NumberSet;
        })();

        v1.BinarySet = (function() {

            const BinarySet = function (properties) {
                this.values = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BinarySet.prototype.values = $util.emptyArray;

            BinarySet.create = function(properties) {
                return new BinarySet(properties);
            };

            BinarySet.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.values != null && message.values.length)
                    for (let i = 0; i < message.values.length; ++i)
                        writer.uint32(10).bytes(message.values[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BinarySet.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BinarySet();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.values && message.values.length))
                                message.values = [];
                            message.values.push(reader.bytes());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BinarySet;
        })();

        v1.Item = (function() {

            const Item = function (properties) {
                this.attributes = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Item.prototype.attributes = $util.emptyObject;

            Item.create = function(properties) {
                return new Item(properties);
            };

            Item.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributes != null && $Object.hasOwnProperty.call(message, "attributes"))
                    for (let keys = $Object.keys(message.attributes), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.attributes[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Item.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Item();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.attributes === $util.emptyObject)
                                message.attributes = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.attributes, key);
                            message.attributes[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Item;
        })();

        v1.GetTopologyRequest = (function() {

            const GetTopologyRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetTopologyRequest.create = function(properties) {
                return new GetTopologyRequest(properties);
            };

            GetTopologyRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetTopologyRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetTopologyRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    reader.skipType(tag & 7, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetTopologyRequest;
        })();

        v1.GetTopologyResponse = (function() {

            const GetTopologyResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetTopologyResponse.prototype.topology = null;

            GetTopologyResponse.create = function(properties) {
                return new GetTopologyResponse(properties);
            };

            GetTopologyResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.topology != null && $Object.hasOwnProperty.call(message, "topology"))
                    $root.covey.v1.Topology.encode(message.topology, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetTopologyResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetTopologyResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.topology = $root.covey.v1.Topology.decode(reader, reader.size(), $undefined, _depth + 1, message.topology);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetTopologyResponse;
        })();

        v1.Topology = (function() {

            const Topology = function (properties) {
                this.nodes = [];
                this.partitions = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Topology.prototype.clusterId = "";
            Topology.prototype.epoch = 0;
            Topology.prototype.nodes = $util.emptyArray;
            Topology.prototype.partitions = $util.emptyArray;

            Topology.create = function(properties) {
                return new Topology(properties);
            };

            Topology.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                    writer.uint32(10).string(message.clusterId);
                if (message.epoch != null && $Object.hasOwnProperty.call(message, "epoch") && (typeof message.epoch === "object" ? message.epoch.low || message.epoch.high : message.epoch !== 0))
                    writer.uint32(16).uint64(message.epoch);
                if (message.nodes != null && message.nodes.length)
                    for (let i = 0; i < message.nodes.length; ++i)
                        $root.covey.v1.Node.encode(message.nodes[i], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.partitions != null && message.partitions.length)
                    for (let i = 0; i < message.partitions.length; ++i)
                        $root.covey.v1.Partition.encode(message.partitions[i], writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Topology.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Topology();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.clusterId = value;
                            else
                                delete message.clusterId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.epoch = value;
                            else
                                delete message.epoch;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if (!(message.nodes && message.nodes.length))
                                message.nodes = [];
                            message.nodes.push($root.covey.v1.Node.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (!(message.partitions && message.partitions.length))
                                message.partitions = [];
                            message.partitions.push($root.covey.v1.Partition.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Topology;
        })();

        v1.Node = (function() {

            const Node = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Node.prototype.nodeId = "";
            Node.prototype.name = "";
            Node.prototype.grpcAddress = "";
            Node.prototype.httpAddress = "";
            Node.prototype.zone = "";
            Node.prototype.state = 0;

            Node.create = function(properties) {
                return new Node(properties);
            };

            Node.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.nodeId != null && $Object.hasOwnProperty.call(message, "nodeId") && message.nodeId !== "")
                    writer.uint32(10).string(message.nodeId);
                if (message.name != null && $Object.hasOwnProperty.call(message, "name") && message.name !== "")
                    writer.uint32(18).string(message.name);
                if (message.grpcAddress != null && $Object.hasOwnProperty.call(message, "grpcAddress") && message.grpcAddress !== "")
                    writer.uint32(26).string(message.grpcAddress);
                if (message.httpAddress != null && $Object.hasOwnProperty.call(message, "httpAddress") && message.httpAddress !== "")
                    writer.uint32(34).string(message.httpAddress);
                if (message.zone != null && $Object.hasOwnProperty.call(message, "zone") && message.zone !== "")
                    writer.uint32(42).string(message.zone);
                if (message.state != null && $Object.hasOwnProperty.call(message, "state") && message.state !== 0)
                    writer.uint32(48).int32(message.state);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Node.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Node();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.nodeId = value;
                            else
                                delete message.nodeId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.name = value;
                            else
                                delete message.name;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.grpcAddress = value;
                            else
                                delete message.grpcAddress;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.httpAddress = value;
                            else
                                delete message.httpAddress;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.zone = value;
                            else
                                delete message.zone;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.state = value;
                            else
                                delete message.state;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Node;
        })();

        v1.NodeState = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "NODE_STATE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "NODE_STATE_ALIVE"] = 1;
            values[valuesById[2] = "NODE_STATE_SUSPECT"] = 2;
            values[valuesById[3] = "NODE_STATE_DEAD"] = 3;
            values[valuesById[4] = "NODE_STATE_LEFT"] = 4;
            return values;
        })();

        v1.Partition = (function() {

            const Partition = function (properties) {
                this.replicaNodeIds = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Partition.prototype.replicaNodeIds = $util.emptyArray;
            Partition.prototype.leaderNodeId = "";

            Partition.create = function(properties) {
                return new Partition(properties);
            };

            Partition.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.replicaNodeIds != null && message.replicaNodeIds.length)
                    for (let i = 0; i < message.replicaNodeIds.length; ++i)
                        writer.uint32(10).string(message.replicaNodeIds[i]);
                if (message.leaderNodeId != null && $Object.hasOwnProperty.call(message, "leaderNodeId") && message.leaderNodeId !== "")
                    writer.uint32(18).string(message.leaderNodeId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Partition.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Partition();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.replicaNodeIds && message.replicaNodeIds.length))
                                message.replicaNodeIds = [];
                            message.replicaNodeIds.push(reader.stringVerify());
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.leaderNodeId = value;
                            else
                                delete message.leaderNodeId;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Partition;
        })();

        v1.GetStatusRequest = (function() {

            const GetStatusRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetStatusRequest.create = function(properties) {
                return new GetStatusRequest(properties);
            };

            GetStatusRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetStatusRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetStatusRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    reader.skipType(tag & 7, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetStatusRequest;
        })();

        v1.GetStatusResponse = (function() {

            const GetStatusResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetStatusResponse.prototype.node = null;
            GetStatusResponse.prototype.clusterId = "";
            GetStatusResponse.prototype.epoch = 0;
            GetStatusResponse.prototype.version = "";
            GetStatusResponse.prototype.uptimeMs = 0;
            GetStatusResponse.prototype.ready = false;
            GetStatusResponse.prototype.waitingFor = "";

            GetStatusResponse.create = function(properties) {
                return new GetStatusResponse(properties);
            };

            GetStatusResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.node != null && $Object.hasOwnProperty.call(message, "node"))
                    $root.covey.v1.Node.encode(message.node, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.clusterId != null && $Object.hasOwnProperty.call(message, "clusterId") && message.clusterId !== "")
                    writer.uint32(18).string(message.clusterId);
                if (message.epoch != null && $Object.hasOwnProperty.call(message, "epoch") && (typeof message.epoch === "object" ? message.epoch.low || message.epoch.high : message.epoch !== 0))
                    writer.uint32(24).uint64(message.epoch);
                if (message.version != null && $Object.hasOwnProperty.call(message, "version") && message.version !== "")
                    writer.uint32(34).string(message.version);
                if (message.uptimeMs != null && $Object.hasOwnProperty.call(message, "uptimeMs") && (typeof message.uptimeMs === "object" ? message.uptimeMs.low || message.uptimeMs.high : message.uptimeMs !== 0))
                    writer.uint32(40).uint64(message.uptimeMs);
                if (message.ready != null && $Object.hasOwnProperty.call(message, "ready") && message.ready !== false)
                    writer.uint32(48).bool(message.ready);
                if (message.waitingFor != null && $Object.hasOwnProperty.call(message, "waitingFor") && message.waitingFor !== "")
                    writer.uint32(58).string(message.waitingFor);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetStatusResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetStatusResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.node = $root.covey.v1.Node.decode(reader, reader.size(), $undefined, _depth + 1, message.node);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.clusterId = value;
                            else
                                delete message.clusterId;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.epoch = value;
                            else
                                delete message.epoch;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.version = value;
                            else
                                delete message.version;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.uptimeMs = value;
                            else
                                delete message.uptimeMs;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.ready = value;
                            else
                                delete message.ready;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.waitingFor = value;
                            else
                                delete message.waitingFor;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetStatusResponse;
        })();

        v1.CreateTableRequest = (function() {

            const CreateTableRequest = function (properties) {
                this.attributeDefinitions = [];
                this.keySchema = [];
                this.localSecondaryIndexes = [];
                this.globalSecondaryIndexes = [];
                this.tags = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            CreateTableRequest.prototype.tableName = "";
            CreateTableRequest.prototype.attributeDefinitions = $util.emptyArray;
            CreateTableRequest.prototype.keySchema = $util.emptyArray;
            CreateTableRequest.prototype.localSecondaryIndexes = $util.emptyArray;
            CreateTableRequest.prototype.globalSecondaryIndexes = $util.emptyArray;
            CreateTableRequest.prototype.billingMode = 0;
            CreateTableRequest.prototype.provisionedThroughput = null;
            CreateTableRequest.prototype.streamSpecification = null;
            CreateTableRequest.prototype.tableClass = 0;
            CreateTableRequest.prototype.deletionProtectionEnabled = null;
            CreateTableRequest.prototype.tags = $util.emptyArray;
            CreateTableRequest.prototype.resourcePolicy = null;
            CreateTableRequest.prototype.warmThroughput = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(CreateTableRequest.prototype, "_deletionProtectionEnabled", {
                get: $util.oneOfGetter($oneOfFields = ["deletionProtectionEnabled"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(CreateTableRequest.prototype, "_resourcePolicy", {
                get: $util.oneOfGetter($oneOfFields = ["resourcePolicy"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            CreateTableRequest.create = function(properties) {
                return new CreateTableRequest(properties);
            };

            CreateTableRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.attributeDefinitions != null && message.attributeDefinitions.length)
                    for (let i = 0; i < message.attributeDefinitions.length; ++i)
                        $root.covey.v1.AttributeDefinition.encode(message.attributeDefinitions[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.localSecondaryIndexes != null && message.localSecondaryIndexes.length)
                    for (let i = 0; i < message.localSecondaryIndexes.length; ++i)
                        $root.covey.v1.LocalSecondaryIndex.encode(message.localSecondaryIndexes[i], writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.globalSecondaryIndexes != null && message.globalSecondaryIndexes.length)
                    for (let i = 0; i < message.globalSecondaryIndexes.length; ++i)
                        $root.covey.v1.GlobalSecondaryIndex.encode(message.globalSecondaryIndexes[i], writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.billingMode != null && $Object.hasOwnProperty.call(message, "billingMode") && message.billingMode !== 0)
                    writer.uint32(48).int32(message.billingMode);
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughput.encode(message.provisionedThroughput, writer.uint32(58).fork(), _depth + 1).ldelim();
                if (message.streamSpecification != null && $Object.hasOwnProperty.call(message, "streamSpecification"))
                    $root.covey.v1.StreamSpecification.encode(message.streamSpecification, writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.tableClass != null && $Object.hasOwnProperty.call(message, "tableClass") && message.tableClass !== 0)
                    writer.uint32(72).int32(message.tableClass);
                if (message.deletionProtectionEnabled != null && $Object.hasOwnProperty.call(message, "deletionProtectionEnabled"))
                    writer.uint32(80).bool(message.deletionProtectionEnabled);
                if (message.tags != null && message.tags.length)
                    for (let i = 0; i < message.tags.length; ++i)
                        $root.covey.v1.Tag.encode(message.tags[i], writer.uint32(90).fork(), _depth + 1).ldelim();
                if (message.resourcePolicy != null && $Object.hasOwnProperty.call(message, "resourcePolicy"))
                    writer.uint32(98).string(message.resourcePolicy);
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughputSpecification.encode(message.warmThroughput, writer.uint32(106).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            CreateTableRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.CreateTableRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.attributeDefinitions && message.attributeDefinitions.length))
                                message.attributeDefinitions = [];
                            message.attributeDefinitions.push($root.covey.v1.AttributeDefinition.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (!(message.localSecondaryIndexes && message.localSecondaryIndexes.length))
                                message.localSecondaryIndexes = [];
                            message.localSecondaryIndexes.push($root.covey.v1.LocalSecondaryIndex.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (!(message.globalSecondaryIndexes && message.globalSecondaryIndexes.length))
                                message.globalSecondaryIndexes = [];
                            message.globalSecondaryIndexes.push($root.covey.v1.GlobalSecondaryIndex.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.billingMode = value;
                            else
                                delete message.billingMode;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            message.streamSpecification = $root.covey.v1.StreamSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.streamSpecification);
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.tableClass = value;
                            else
                                delete message.tableClass;
                            continue;
                        }
                    case 10: {
                            if (wireType !== 0)
                                break;
                            message.deletionProtectionEnabled = reader.bool();
                            message._deletionProtectionEnabled = "deletionProtectionEnabled";
                            continue;
                        }
                    case 11: {
                            if (wireType !== 2)
                                break;
                            if (!(message.tags && message.tags.length))
                                message.tags = [];
                            message.tags.push($root.covey.v1.Tag.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 12: {
                            if (wireType !== 2)
                                break;
                            message.resourcePolicy = reader.stringVerify();
                            message._resourcePolicy = "resourcePolicy";
                            continue;
                        }
                    case 13: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughputSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return CreateTableRequest;
        })();

        v1.CreateTableResponse = (function() {

            const CreateTableResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            CreateTableResponse.prototype.tableDescription = null;

            CreateTableResponse.create = function(properties) {
                return new CreateTableResponse(properties);
            };

            CreateTableResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableDescription != null && $Object.hasOwnProperty.call(message, "tableDescription"))
                    $root.covey.v1.TableDescription.encode(message.tableDescription, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            CreateTableResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.CreateTableResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.tableDescription = $root.covey.v1.TableDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.tableDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return CreateTableResponse;
        })();

        v1.DescribeTableRequest = (function() {

            const DescribeTableRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeTableRequest.prototype.tableName = "";

            DescribeTableRequest.create = function(properties) {
                return new DescribeTableRequest(properties);
            };

            DescribeTableRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeTableRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeTableRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeTableRequest;
        })();

        v1.DescribeTableResponse = (function() {

            const DescribeTableResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeTableResponse.prototype.table = null;

            DescribeTableResponse.create = function(properties) {
                return new DescribeTableResponse(properties);
            };

            DescribeTableResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.table != null && $Object.hasOwnProperty.call(message, "table"))
                    $root.covey.v1.TableDescription.encode(message.table, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeTableResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeTableResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.table = $root.covey.v1.TableDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.table);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeTableResponse;
        })();

        v1.ListTablesRequest = (function() {

            const ListTablesRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListTablesRequest.prototype.exclusiveStartTableName = null;
            ListTablesRequest.prototype.limit = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListTablesRequest.prototype, "_exclusiveStartTableName", {
                get: $util.oneOfGetter($oneOfFields = ["exclusiveStartTableName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListTablesRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListTablesRequest.create = function(properties) {
                return new ListTablesRequest(properties);
            };

            ListTablesRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.exclusiveStartTableName != null && $Object.hasOwnProperty.call(message, "exclusiveStartTableName"))
                    writer.uint32(10).string(message.exclusiveStartTableName);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(16).int32(message.limit);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListTablesRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListTablesRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.exclusiveStartTableName = reader.stringVerify();
                            message._exclusiveStartTableName = "exclusiveStartTableName";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListTablesRequest;
        })();

        v1.ListTablesResponse = (function() {

            const ListTablesResponse = function (properties) {
                this.tableNames = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListTablesResponse.prototype.tableNames = $util.emptyArray;
            ListTablesResponse.prototype.lastEvaluatedTableName = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListTablesResponse.prototype, "_lastEvaluatedTableName", {
                get: $util.oneOfGetter($oneOfFields = ["lastEvaluatedTableName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListTablesResponse.create = function(properties) {
                return new ListTablesResponse(properties);
            };

            ListTablesResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableNames != null && message.tableNames.length)
                    for (let i = 0; i < message.tableNames.length; ++i)
                        writer.uint32(10).string(message.tableNames[i]);
                if (message.lastEvaluatedTableName != null && $Object.hasOwnProperty.call(message, "lastEvaluatedTableName"))
                    writer.uint32(18).string(message.lastEvaluatedTableName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListTablesResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListTablesResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.tableNames && message.tableNames.length))
                                message.tableNames = [];
                            message.tableNames.push(reader.stringVerify());
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedTableName = reader.stringVerify();
                            message._lastEvaluatedTableName = "lastEvaluatedTableName";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListTablesResponse;
        })();

        v1.UpdateTableRequest = (function() {

            const UpdateTableRequest = function (properties) {
                this.attributeDefinitions = [];
                this.globalSecondaryIndexUpdates = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateTableRequest.prototype.tableName = "";
            UpdateTableRequest.prototype.attributeDefinitions = $util.emptyArray;
            UpdateTableRequest.prototype.billingMode = 0;
            UpdateTableRequest.prototype.provisionedThroughput = null;
            UpdateTableRequest.prototype.globalSecondaryIndexUpdates = $util.emptyArray;
            UpdateTableRequest.prototype.streamSpecification = null;
            UpdateTableRequest.prototype.tableClass = 0;
            UpdateTableRequest.prototype.deletionProtectionEnabled = null;
            UpdateTableRequest.prototype.warmThroughput = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(UpdateTableRequest.prototype, "_deletionProtectionEnabled", {
                get: $util.oneOfGetter($oneOfFields = ["deletionProtectionEnabled"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            UpdateTableRequest.create = function(properties) {
                return new UpdateTableRequest(properties);
            };

            UpdateTableRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.attributeDefinitions != null && message.attributeDefinitions.length)
                    for (let i = 0; i < message.attributeDefinitions.length; ++i)
                        $root.covey.v1.AttributeDefinition.encode(message.attributeDefinitions[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.billingMode != null && $Object.hasOwnProperty.call(message, "billingMode") && message.billingMode !== 0)
                    writer.uint32(24).int32(message.billingMode);
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughput.encode(message.provisionedThroughput, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.globalSecondaryIndexUpdates != null && message.globalSecondaryIndexUpdates.length)
                    for (let i = 0; i < message.globalSecondaryIndexUpdates.length; ++i)
                        $root.covey.v1.GlobalSecondaryIndexUpdate.encode(message.globalSecondaryIndexUpdates[i], writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.streamSpecification != null && $Object.hasOwnProperty.call(message, "streamSpecification"))
                    $root.covey.v1.StreamSpecification.encode(message.streamSpecification, writer.uint32(50).fork(), _depth + 1).ldelim();
                if (message.tableClass != null && $Object.hasOwnProperty.call(message, "tableClass") && message.tableClass !== 0)
                    writer.uint32(56).int32(message.tableClass);
                if (message.deletionProtectionEnabled != null && $Object.hasOwnProperty.call(message, "deletionProtectionEnabled"))
                    writer.uint32(64).bool(message.deletionProtectionEnabled);
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughputSpecification.encode(message.warmThroughput, writer.uint32(74).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateTableRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateTableRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.attributeDefinitions && message.attributeDefinitions.length))
                                message.attributeDefinitions = [];
                            message.attributeDefinitions.push($root.covey.v1.AttributeDefinition.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.billingMode = value;
                            else
                                delete message.billingMode;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (!(message.globalSecondaryIndexUpdates && message.globalSecondaryIndexUpdates.length))
                                message.globalSecondaryIndexUpdates = [];
                            message.globalSecondaryIndexUpdates.push($root.covey.v1.GlobalSecondaryIndexUpdate.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            message.streamSpecification = $root.covey.v1.StreamSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.streamSpecification);
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.tableClass = value;
                            else
                                delete message.tableClass;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            message.deletionProtectionEnabled = reader.bool();
                            message._deletionProtectionEnabled = "deletionProtectionEnabled";
                            continue;
                        }
                    case 9: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughputSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateTableRequest;
        })();

        v1.GlobalSecondaryIndexUpdate = (function() {

            const GlobalSecondaryIndexUpdate = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GlobalSecondaryIndexUpdate.prototype.create = null;
            GlobalSecondaryIndexUpdate.prototype.update = null;
            GlobalSecondaryIndexUpdate.prototype["delete"] = null;

            let $oneOfFields;

            $Object.defineProperty(GlobalSecondaryIndexUpdate.prototype, "change", {
                get: $util.oneOfGetter($oneOfFields = ["create", "update", "delete"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GlobalSecondaryIndexUpdate.create = function(properties) {
                return new GlobalSecondaryIndexUpdate(properties);
            };

            GlobalSecondaryIndexUpdate.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.create != null && $Object.hasOwnProperty.call(message, "create"))
                    $root.covey.v1.GlobalSecondaryIndex.encode(message.create, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.update != null && $Object.hasOwnProperty.call(message, "update"))
                    $root.covey.v1.UpdateGlobalSecondaryIndexAction.encode(message.update, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message["delete"] != null && $Object.hasOwnProperty.call(message, "delete"))
                    $root.covey.v1.DeleteGlobalSecondaryIndexAction.encode(message["delete"], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GlobalSecondaryIndexUpdate.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GlobalSecondaryIndexUpdate();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.create = $root.covey.v1.GlobalSecondaryIndex.decode(reader, reader.size(), $undefined, _depth + 1, message.create);
                            message.change = "create";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.update = $root.covey.v1.UpdateGlobalSecondaryIndexAction.decode(reader, reader.size(), $undefined, _depth + 1, message.update);
                            message.change = "update";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message["delete"] = $root.covey.v1.DeleteGlobalSecondaryIndexAction.decode(reader, reader.size(), $undefined, _depth + 1, message["delete"]);
                            message.change = "delete";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GlobalSecondaryIndexUpdate;
        })();

        v1.UpdateGlobalSecondaryIndexAction = (function() {

            const UpdateGlobalSecondaryIndexAction = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateGlobalSecondaryIndexAction.prototype.indexName = "";
            UpdateGlobalSecondaryIndexAction.prototype.provisionedThroughput = null;
            UpdateGlobalSecondaryIndexAction.prototype.onDemandThroughput = null;
            UpdateGlobalSecondaryIndexAction.prototype.warmThroughput = null;

            UpdateGlobalSecondaryIndexAction.create = function(properties) {
                return new UpdateGlobalSecondaryIndexAction(properties);
            };

            UpdateGlobalSecondaryIndexAction.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughput.encode(message.provisionedThroughput, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.onDemandThroughput != null && $Object.hasOwnProperty.call(message, "onDemandThroughput"))
                    $root.covey.v1.OnDemandThroughput.encode(message.onDemandThroughput, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughputSpecification.encode(message.warmThroughput, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateGlobalSecondaryIndexAction.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateGlobalSecondaryIndexAction();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.onDemandThroughput = $root.covey.v1.OnDemandThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.onDemandThroughput);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughputSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateGlobalSecondaryIndexAction;
        })();

        v1.DeleteGlobalSecondaryIndexAction = (function() {

            const DeleteGlobalSecondaryIndexAction = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteGlobalSecondaryIndexAction.prototype.indexName = "";

            DeleteGlobalSecondaryIndexAction.create = function(properties) {
                return new DeleteGlobalSecondaryIndexAction(properties);
            };

            DeleteGlobalSecondaryIndexAction.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteGlobalSecondaryIndexAction.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteGlobalSecondaryIndexAction();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteGlobalSecondaryIndexAction;
        })();

        v1.UpdateTableResponse = (function() {

            const UpdateTableResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateTableResponse.prototype.tableDescription = null;

            UpdateTableResponse.create = function(properties) {
                return new UpdateTableResponse(properties);
            };

            UpdateTableResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableDescription != null && $Object.hasOwnProperty.call(message, "tableDescription"))
                    $root.covey.v1.TableDescription.encode(message.tableDescription, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateTableResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateTableResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.tableDescription = $root.covey.v1.TableDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.tableDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateTableResponse;
        })();

        v1.DeleteTableRequest = (function() {

            const DeleteTableRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteTableRequest.prototype.tableName = "";

            DeleteTableRequest.create = function(properties) {
                return new DeleteTableRequest(properties);
            };

            DeleteTableRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteTableRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteTableRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteTableRequest;
        })();

        v1.DeleteTableResponse = (function() {

            const DeleteTableResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteTableResponse.prototype.tableDescription = null;

            DeleteTableResponse.create = function(properties) {
                return new DeleteTableResponse(properties);
            };

            DeleteTableResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableDescription != null && $Object.hasOwnProperty.call(message, "tableDescription"))
                    $root.covey.v1.TableDescription.encode(message.tableDescription, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteTableResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteTableResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.tableDescription = $root.covey.v1.TableDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.tableDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteTableResponse;
        })();

        v1.ReturnValue = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "RETURN_VALUE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "RETURN_VALUE_NONE"] = 1;
            values[valuesById[2] = "RETURN_VALUE_ALL_OLD"] = 2;
            values[valuesById[3] = "RETURN_VALUE_UPDATED_OLD"] = 3;
            values[valuesById[4] = "RETURN_VALUE_ALL_NEW"] = 4;
            values[valuesById[5] = "RETURN_VALUE_UPDATED_NEW"] = 5;
            return values;
        })();

        v1.ReturnValuesOnConditionCheckFailure = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "RETURN_VALUES_ON_CONDITION_CHECK_FAILURE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "RETURN_VALUES_ON_CONDITION_CHECK_FAILURE_NONE"] = 1;
            values[valuesById[2] = "RETURN_VALUES_ON_CONDITION_CHECK_FAILURE_ALL_OLD"] = 2;
            return values;
        })();

        v1.ReturnConsumedCapacity = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "RETURN_CONSUMED_CAPACITY_UNSPECIFIED"] = 0;
            values[valuesById[1] = "RETURN_CONSUMED_CAPACITY_NONE"] = 1;
            values[valuesById[2] = "RETURN_CONSUMED_CAPACITY_TOTAL"] = 2;
            values[valuesById[3] = "RETURN_CONSUMED_CAPACITY_INDEXES"] = 3;
            return values;
        })();

        v1.ReturnItemCollectionMetrics = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "RETURN_ITEM_COLLECTION_METRICS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "RETURN_ITEM_COLLECTION_METRICS_NONE"] = 1;
            values[valuesById[2] = "RETURN_ITEM_COLLECTION_METRICS_SIZE"] = 2;
            return values;
        })();

        v1.ConsumedCapacity = (function() {

            const ConsumedCapacity = function (properties) {
                this.localSecondaryIndexes = {};
                this.globalSecondaryIndexes = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ConsumedCapacity.prototype.tableName = "";
            ConsumedCapacity.prototype.capacityUnits = null;
            ConsumedCapacity.prototype.readCapacityUnits = null;
            ConsumedCapacity.prototype.writeCapacityUnits = null;
            ConsumedCapacity.prototype.table = null;
            ConsumedCapacity.prototype.localSecondaryIndexes = $util.emptyObject;
            ConsumedCapacity.prototype.globalSecondaryIndexes = $util.emptyObject;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ConsumedCapacity.prototype, "_capacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["capacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ConsumedCapacity.prototype, "_readCapacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["readCapacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ConsumedCapacity.prototype, "_writeCapacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["writeCapacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ConsumedCapacity.create = function(properties) {
                return new ConsumedCapacity(properties);
            };

            ConsumedCapacity.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.capacityUnits != null && $Object.hasOwnProperty.call(message, "capacityUnits"))
                    writer.uint32(17).double(message.capacityUnits);
                if (message.readCapacityUnits != null && $Object.hasOwnProperty.call(message, "readCapacityUnits"))
                    writer.uint32(25).double(message.readCapacityUnits);
                if (message.writeCapacityUnits != null && $Object.hasOwnProperty.call(message, "writeCapacityUnits"))
                    writer.uint32(33).double(message.writeCapacityUnits);
                if (message.table != null && $Object.hasOwnProperty.call(message, "table"))
                    $root.covey.v1.Capacity.encode(message.table, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.localSecondaryIndexes != null && $Object.hasOwnProperty.call(message, "localSecondaryIndexes"))
                    for (let keys = $Object.keys(message.localSecondaryIndexes), i = 0; i < keys.length; ++i) {
                        writer.uint32(50).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.Capacity.encode(message.localSecondaryIndexes[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.globalSecondaryIndexes != null && $Object.hasOwnProperty.call(message, "globalSecondaryIndexes"))
                    for (let keys = $Object.keys(message.globalSecondaryIndexes), i = 0; i < keys.length; ++i) {
                        writer.uint32(58).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.Capacity.encode(message.globalSecondaryIndexes[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ConsumedCapacity.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ConsumedCapacity();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 1)
                                break;
                            message.capacityUnits = reader.double();
                            message._capacityUnits = "capacityUnits";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 1)
                                break;
                            message.readCapacityUnits = reader.double();
                            message._readCapacityUnits = "readCapacityUnits";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 1)
                                break;
                            message.writeCapacityUnits = reader.double();
                            message._writeCapacityUnits = "writeCapacityUnits";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.table = $root.covey.v1.Capacity.decode(reader, reader.size(), $undefined, _depth + 1, message.table);
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (message.localSecondaryIndexes === $util.emptyObject)
                                message.localSecondaryIndexes = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.Capacity.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.localSecondaryIndexes, key);
                            message.localSecondaryIndexes[key] = value || new $root.covey.v1.Capacity();
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if (message.globalSecondaryIndexes === $util.emptyObject)
                                message.globalSecondaryIndexes = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.Capacity.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.globalSecondaryIndexes, key);
                            message.globalSecondaryIndexes[key] = value || new $root.covey.v1.Capacity();
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ConsumedCapacity;
        })();

        v1.Capacity = (function() {

            const Capacity = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Capacity.prototype.capacityUnits = null;
            Capacity.prototype.readCapacityUnits = null;
            Capacity.prototype.writeCapacityUnits = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(Capacity.prototype, "_capacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["capacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(Capacity.prototype, "_readCapacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["readCapacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(Capacity.prototype, "_writeCapacityUnits", {
                get: $util.oneOfGetter($oneOfFields = ["writeCapacityUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            Capacity.create = function(properties) {
                return new Capacity(properties);
            };

            Capacity.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.capacityUnits != null && $Object.hasOwnProperty.call(message, "capacityUnits"))
                    writer.uint32(9).double(message.capacityUnits);
                if (message.readCapacityUnits != null && $Object.hasOwnProperty.call(message, "readCapacityUnits"))
                    writer.uint32(17).double(message.readCapacityUnits);
                if (message.writeCapacityUnits != null && $Object.hasOwnProperty.call(message, "writeCapacityUnits"))
                    writer.uint32(25).double(message.writeCapacityUnits);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Capacity.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Capacity();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 1)
                                break;
                            message.capacityUnits = reader.double();
                            message._capacityUnits = "capacityUnits";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 1)
                                break;
                            message.readCapacityUnits = reader.double();
                            message._readCapacityUnits = "readCapacityUnits";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 1)
                                break;
                            message.writeCapacityUnits = reader.double();
                            message._writeCapacityUnits = "writeCapacityUnits";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Capacity;
        })();

        v1.ItemCollectionMetrics = (function() {

            const ItemCollectionMetrics = function (properties) {
                this.sizeEstimateRangeGb = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ItemCollectionMetrics.prototype.itemCollectionKey = null;
            ItemCollectionMetrics.prototype.sizeEstimateRangeGb = $util.emptyArray;

            ItemCollectionMetrics.create = function(properties) {
                return new ItemCollectionMetrics(properties);
            };

            ItemCollectionMetrics.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.itemCollectionKey != null && $Object.hasOwnProperty.call(message, "itemCollectionKey"))
                    $root.covey.v1.Item.encode(message.itemCollectionKey, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.sizeEstimateRangeGb != null && message.sizeEstimateRangeGb.length)
                    writer.uint32(18).doubles(message.sizeEstimateRangeGb);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ItemCollectionMetrics.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ItemCollectionMetrics();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.itemCollectionKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.itemCollectionKey);
                            continue;
                        }
                    case 2: {
                            if (wireType === 2) {
                                if (!(message.sizeEstimateRangeGb && message.sizeEstimateRangeGb.length))
                                    message.sizeEstimateRangeGb = [];
                                reader.doubles(message.sizeEstimateRangeGb);
                                continue;
                            }
                            if (wireType !== 1)
                                break;
                            if (!(message.sizeEstimateRangeGb && message.sizeEstimateRangeGb.length))
                                message.sizeEstimateRangeGb = [];
                            message.sizeEstimateRangeGb.push(reader.double());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ItemCollectionMetrics;
        })();

        v1.PutItemRequest = (function() {

            const PutItemRequest = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PutItemRequest.prototype.tableName = "";
            PutItemRequest.prototype.item = null;
            PutItemRequest.prototype.conditionExpression = null;
            PutItemRequest.prototype.expressionAttributeNames = $util.emptyObject;
            PutItemRequest.prototype.expressionAttributeValues = $util.emptyObject;
            PutItemRequest.prototype.returnValues = 0;
            PutItemRequest.prototype.returnValuesOnConditionCheckFailure = 0;
            PutItemRequest.prototype.returnConsumedCapacity = 0;
            PutItemRequest.prototype.returnItemCollectionMetrics = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(PutItemRequest.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            PutItemRequest.create = function(properties) {
                return new PutItemRequest(properties);
            };

            PutItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(26).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(42).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValues != null && $Object.hasOwnProperty.call(message, "returnValues") && message.returnValues !== 0)
                    writer.uint32(48).int32(message.returnValues);
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(56).int32(message.returnValuesOnConditionCheckFailure);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(64).int32(message.returnConsumedCapacity);
                if (message.returnItemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "returnItemCollectionMetrics") && message.returnItemCollectionMetrics !== 0)
                    writer.uint32(72).int32(message.returnItemCollectionMetrics);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PutItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PutItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValues = value;
                            else
                                delete message.returnValues;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnItemCollectionMetrics = value;
                            else
                                delete message.returnItemCollectionMetrics;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PutItemRequest;
        })();

        v1.PutItemResponse = (function() {

            const PutItemResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PutItemResponse.prototype.attributes = null;
            PutItemResponse.prototype.consumedCapacity = null;
            PutItemResponse.prototype.itemCollectionMetrics = null;

            PutItemResponse.create = function(properties) {
                return new PutItemResponse(properties);
            };

            PutItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributes != null && $Object.hasOwnProperty.call(message, "attributes"))
                    $root.covey.v1.Item.encode(message.attributes, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.itemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "itemCollectionMetrics"))
                    $root.covey.v1.ItemCollectionMetrics.encode(message.itemCollectionMetrics, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PutItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PutItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.attributes = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.attributes);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.itemCollectionMetrics = $root.covey.v1.ItemCollectionMetrics.decode(reader, reader.size(), $undefined, _depth + 1, message.itemCollectionMetrics);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PutItemResponse;
        })();

        v1.GetItemRequest = (function() {

            const GetItemRequest = function (properties) {
                this.expressionAttributeNames = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetItemRequest.prototype.tableName = "";
            GetItemRequest.prototype.key = null;
            GetItemRequest.prototype.consistentRead = null;
            GetItemRequest.prototype.projectionExpression = null;
            GetItemRequest.prototype.expressionAttributeNames = $util.emptyObject;
            GetItemRequest.prototype.returnConsumedCapacity = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GetItemRequest.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GetItemRequest.prototype, "_projectionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["projectionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GetItemRequest.create = function(properties) {
                return new GetItemRequest(properties);
            };

            GetItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(24).bool(message.consistentRead);
                if (message.projectionExpression != null && $Object.hasOwnProperty.call(message, "projectionExpression"))
                    writer.uint32(34).string(message.projectionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(42).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(48).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.projectionExpression = reader.stringVerify();
                            message._projectionExpression = "projectionExpression";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetItemRequest;
        })();

        v1.GetItemResponse = (function() {

            const GetItemResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetItemResponse.prototype.item = null;
            GetItemResponse.prototype.consumedCapacity = null;

            GetItemResponse.create = function(properties) {
                return new GetItemResponse(properties);
            };

            GetItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetItemResponse;
        })();

        v1.UpdateItemRequest = (function() {

            const UpdateItemRequest = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateItemRequest.prototype.tableName = "";
            UpdateItemRequest.prototype.key = null;
            UpdateItemRequest.prototype.updateExpression = null;
            UpdateItemRequest.prototype.conditionExpression = null;
            UpdateItemRequest.prototype.expressionAttributeNames = $util.emptyObject;
            UpdateItemRequest.prototype.expressionAttributeValues = $util.emptyObject;
            UpdateItemRequest.prototype.returnValues = 0;
            UpdateItemRequest.prototype.returnValuesOnConditionCheckFailure = 0;
            UpdateItemRequest.prototype.returnConsumedCapacity = 0;
            UpdateItemRequest.prototype.returnItemCollectionMetrics = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(UpdateItemRequest.prototype, "_updateExpression", {
                get: $util.oneOfGetter($oneOfFields = ["updateExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(UpdateItemRequest.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            UpdateItemRequest.create = function(properties) {
                return new UpdateItemRequest(properties);
            };

            UpdateItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.updateExpression != null && $Object.hasOwnProperty.call(message, "updateExpression"))
                    writer.uint32(26).string(message.updateExpression);
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(34).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(42).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(50).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValues != null && $Object.hasOwnProperty.call(message, "returnValues") && message.returnValues !== 0)
                    writer.uint32(56).int32(message.returnValues);
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(64).int32(message.returnValuesOnConditionCheckFailure);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(72).int32(message.returnConsumedCapacity);
                if (message.returnItemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "returnItemCollectionMetrics") && message.returnItemCollectionMetrics !== 0)
                    writer.uint32(80).int32(message.returnItemCollectionMetrics);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.updateExpression = reader.stringVerify();
                            message._updateExpression = "updateExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValues = value;
                            else
                                delete message.returnValues;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 10: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnItemCollectionMetrics = value;
                            else
                                delete message.returnItemCollectionMetrics;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateItemRequest;
        })();

        v1.UpdateItemResponse = (function() {

            const UpdateItemResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateItemResponse.prototype.attributes = null;
            UpdateItemResponse.prototype.consumedCapacity = null;
            UpdateItemResponse.prototype.itemCollectionMetrics = null;

            UpdateItemResponse.create = function(properties) {
                return new UpdateItemResponse(properties);
            };

            UpdateItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributes != null && $Object.hasOwnProperty.call(message, "attributes"))
                    $root.covey.v1.Item.encode(message.attributes, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.itemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "itemCollectionMetrics"))
                    $root.covey.v1.ItemCollectionMetrics.encode(message.itemCollectionMetrics, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.attributes = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.attributes);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.itemCollectionMetrics = $root.covey.v1.ItemCollectionMetrics.decode(reader, reader.size(), $undefined, _depth + 1, message.itemCollectionMetrics);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateItemResponse;
        })();

        v1.DeleteItemRequest = (function() {

            const DeleteItemRequest = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteItemRequest.prototype.tableName = "";
            DeleteItemRequest.prototype.key = null;
            DeleteItemRequest.prototype.conditionExpression = null;
            DeleteItemRequest.prototype.expressionAttributeNames = $util.emptyObject;
            DeleteItemRequest.prototype.expressionAttributeValues = $util.emptyObject;
            DeleteItemRequest.prototype.returnValues = 0;
            DeleteItemRequest.prototype.returnValuesOnConditionCheckFailure = 0;
            DeleteItemRequest.prototype.returnConsumedCapacity = 0;
            DeleteItemRequest.prototype.returnItemCollectionMetrics = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(DeleteItemRequest.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            DeleteItemRequest.create = function(properties) {
                return new DeleteItemRequest(properties);
            };

            DeleteItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(26).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(42).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValues != null && $Object.hasOwnProperty.call(message, "returnValues") && message.returnValues !== 0)
                    writer.uint32(48).int32(message.returnValues);
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(56).int32(message.returnValuesOnConditionCheckFailure);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(64).int32(message.returnConsumedCapacity);
                if (message.returnItemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "returnItemCollectionMetrics") && message.returnItemCollectionMetrics !== 0)
                    writer.uint32(72).int32(message.returnItemCollectionMetrics);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValues = value;
                            else
                                delete message.returnValues;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnItemCollectionMetrics = value;
                            else
                                delete message.returnItemCollectionMetrics;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteItemRequest;
        })();

        v1.DeleteItemResponse = (function() {

            const DeleteItemResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteItemResponse.prototype.attributes = null;
            DeleteItemResponse.prototype.consumedCapacity = null;
            DeleteItemResponse.prototype.itemCollectionMetrics = null;

            DeleteItemResponse.create = function(properties) {
                return new DeleteItemResponse(properties);
            };

            DeleteItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributes != null && $Object.hasOwnProperty.call(message, "attributes"))
                    $root.covey.v1.Item.encode(message.attributes, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.itemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "itemCollectionMetrics"))
                    $root.covey.v1.ItemCollectionMetrics.encode(message.itemCollectionMetrics, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.attributes = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.attributes);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.itemCollectionMetrics = $root.covey.v1.ItemCollectionMetrics.decode(reader, reader.size(), $undefined, _depth + 1, message.itemCollectionMetrics);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteItemResponse;
        })();

        v1.Select = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "SELECT_UNSPECIFIED"] = 0;
            values[valuesById[1] = "SELECT_ALL_ATTRIBUTES"] = 1;
            values[valuesById[2] = "SELECT_ALL_PROJECTED_ATTRIBUTES"] = 2;
            values[valuesById[3] = "SELECT_SPECIFIC_ATTRIBUTES"] = 3;
            values[valuesById[4] = "SELECT_COUNT"] = 4;
            return values;
        })();

        v1.QueryRequest = (function() {

            const QueryRequest = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            QueryRequest.prototype.tableName = "";
            QueryRequest.prototype.indexName = null;
            QueryRequest.prototype.keyConditionExpression = null;
            QueryRequest.prototype.filterExpression = null;
            QueryRequest.prototype.projectionExpression = null;
            QueryRequest.prototype.expressionAttributeNames = $util.emptyObject;
            QueryRequest.prototype.expressionAttributeValues = $util.emptyObject;
            QueryRequest.prototype.scanIndexForward = null;
            QueryRequest.prototype.limit = null;
            QueryRequest.prototype.exclusiveStartKey = null;
            QueryRequest.prototype.consistentRead = null;
            QueryRequest.prototype.select = 0;
            QueryRequest.prototype.returnConsumedCapacity = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_indexName", {
                get: $util.oneOfGetter($oneOfFields = ["indexName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_keyConditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["keyConditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_filterExpression", {
                get: $util.oneOfGetter($oneOfFields = ["filterExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_projectionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["projectionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_scanIndexForward", {
                get: $util.oneOfGetter($oneOfFields = ["scanIndexForward"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(QueryRequest.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            QueryRequest.create = function(properties) {
                return new QueryRequest(properties);
            };

            QueryRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName"))
                    writer.uint32(18).string(message.indexName);
                if (message.keyConditionExpression != null && $Object.hasOwnProperty.call(message, "keyConditionExpression"))
                    writer.uint32(26).string(message.keyConditionExpression);
                if (message.filterExpression != null && $Object.hasOwnProperty.call(message, "filterExpression"))
                    writer.uint32(34).string(message.filterExpression);
                if (message.projectionExpression != null && $Object.hasOwnProperty.call(message, "projectionExpression"))
                    writer.uint32(42).string(message.projectionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(50).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(58).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.scanIndexForward != null && $Object.hasOwnProperty.call(message, "scanIndexForward"))
                    writer.uint32(64).bool(message.scanIndexForward);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(72).int32(message.limit);
                if (message.exclusiveStartKey != null && $Object.hasOwnProperty.call(message, "exclusiveStartKey"))
                    $root.covey.v1.Item.encode(message.exclusiveStartKey, writer.uint32(82).fork(), _depth + 1).ldelim();
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(88).bool(message.consistentRead);
                if (message.select != null && $Object.hasOwnProperty.call(message, "select") && message.select !== 0)
                    writer.uint32(96).int32(message.select);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(104).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            QueryRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.QueryRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.indexName = reader.stringVerify();
                            message._indexName = "indexName";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.keyConditionExpression = reader.stringVerify();
                            message._keyConditionExpression = "keyConditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.filterExpression = reader.stringVerify();
                            message._filterExpression = "filterExpression";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.projectionExpression = reader.stringVerify();
                            message._projectionExpression = "projectionExpression";
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            message.scanIndexForward = reader.bool();
                            message._scanIndexForward = "scanIndexForward";
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    case 10: {
                            if (wireType !== 2)
                                break;
                            message.exclusiveStartKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.exclusiveStartKey);
                            continue;
                        }
                    case 11: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 12: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.select = value;
                            else
                                delete message.select;
                            continue;
                        }
                    case 13: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return QueryRequest;
        })();

        v1.QueryResponse = (function() {

            const QueryResponse = function (properties) {
                this.items = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            QueryResponse.prototype.items = $util.emptyArray;
            QueryResponse.prototype.count = 0;
            QueryResponse.prototype.scannedCount = 0;
            QueryResponse.prototype.lastEvaluatedKey = null;
            QueryResponse.prototype.consumedCapacity = null;

            QueryResponse.create = function(properties) {
                return new QueryResponse(properties);
            };

            QueryResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.items != null && message.items.length)
                    for (let i = 0; i < message.items.length; ++i)
                        $root.covey.v1.Item.encode(message.items[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.count != null && $Object.hasOwnProperty.call(message, "count") && message.count !== 0)
                    writer.uint32(16).int32(message.count);
                if (message.scannedCount != null && $Object.hasOwnProperty.call(message, "scannedCount") && message.scannedCount !== 0)
                    writer.uint32(24).int32(message.scannedCount);
                if (message.lastEvaluatedKey != null && $Object.hasOwnProperty.call(message, "lastEvaluatedKey"))
                    $root.covey.v1.Item.encode(message.lastEvaluatedKey, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            QueryResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.QueryResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.items && message.items.length))
                                message.items = [];
                            message.items.push($root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.count = value;
                            else
                                delete message.count;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.scannedCount = value;
                            else
                                delete message.scannedCount;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.lastEvaluatedKey);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return QueryResponse;
        })();

        v1.ScanRequest = (function() {

            const ScanRequest = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ScanRequest.prototype.tableName = "";
            ScanRequest.prototype.indexName = null;
            ScanRequest.prototype.filterExpression = null;
            ScanRequest.prototype.projectionExpression = null;
            ScanRequest.prototype.expressionAttributeNames = $util.emptyObject;
            ScanRequest.prototype.expressionAttributeValues = $util.emptyObject;
            ScanRequest.prototype.limit = null;
            ScanRequest.prototype.exclusiveStartKey = null;
            ScanRequest.prototype.segment = null;
            ScanRequest.prototype.totalSegments = null;
            ScanRequest.prototype.consistentRead = null;
            ScanRequest.prototype.select = 0;
            ScanRequest.prototype.returnConsumedCapacity = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_indexName", {
                get: $util.oneOfGetter($oneOfFields = ["indexName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_filterExpression", {
                get: $util.oneOfGetter($oneOfFields = ["filterExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_projectionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["projectionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_segment", {
                get: $util.oneOfGetter($oneOfFields = ["segment"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_totalSegments", {
                get: $util.oneOfGetter($oneOfFields = ["totalSegments"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ScanRequest.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ScanRequest.create = function(properties) {
                return new ScanRequest(properties);
            };

            ScanRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName"))
                    writer.uint32(18).string(message.indexName);
                if (message.filterExpression != null && $Object.hasOwnProperty.call(message, "filterExpression"))
                    writer.uint32(26).string(message.filterExpression);
                if (message.projectionExpression != null && $Object.hasOwnProperty.call(message, "projectionExpression"))
                    writer.uint32(34).string(message.projectionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(42).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(50).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(56).int32(message.limit);
                if (message.exclusiveStartKey != null && $Object.hasOwnProperty.call(message, "exclusiveStartKey"))
                    $root.covey.v1.Item.encode(message.exclusiveStartKey, writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.segment != null && $Object.hasOwnProperty.call(message, "segment"))
                    writer.uint32(72).int32(message.segment);
                if (message.totalSegments != null && $Object.hasOwnProperty.call(message, "totalSegments"))
                    writer.uint32(80).int32(message.totalSegments);
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(88).bool(message.consistentRead);
                if (message.select != null && $Object.hasOwnProperty.call(message, "select") && message.select !== 0)
                    writer.uint32(96).int32(message.select);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(104).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ScanRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ScanRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.indexName = reader.stringVerify();
                            message._indexName = "indexName";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.filterExpression = reader.stringVerify();
                            message._filterExpression = "filterExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.projectionExpression = reader.stringVerify();
                            message._projectionExpression = "projectionExpression";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            message.exclusiveStartKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.exclusiveStartKey);
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            message.segment = reader.int32();
                            message._segment = "segment";
                            continue;
                        }
                    case 10: {
                            if (wireType !== 0)
                                break;
                            message.totalSegments = reader.int32();
                            message._totalSegments = "totalSegments";
                            continue;
                        }
                    case 11: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 12: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.select = value;
                            else
                                delete message.select;
                            continue;
                        }
                    case 13: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ScanRequest;
        })();

        v1.ScanResponse = (function() {

            const ScanResponse = function (properties) {
                this.items = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ScanResponse.prototype.items = $util.emptyArray;
            ScanResponse.prototype.count = 0;
            ScanResponse.prototype.scannedCount = 0;
            ScanResponse.prototype.lastEvaluatedKey = null;
            ScanResponse.prototype.consumedCapacity = null;

            ScanResponse.create = function(properties) {
                return new ScanResponse(properties);
            };

            ScanResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.items != null && message.items.length)
                    for (let i = 0; i < message.items.length; ++i)
                        $root.covey.v1.Item.encode(message.items[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.count != null && $Object.hasOwnProperty.call(message, "count") && message.count !== 0)
                    writer.uint32(16).int32(message.count);
                if (message.scannedCount != null && $Object.hasOwnProperty.call(message, "scannedCount") && message.scannedCount !== 0)
                    writer.uint32(24).int32(message.scannedCount);
                if (message.lastEvaluatedKey != null && $Object.hasOwnProperty.call(message, "lastEvaluatedKey"))
                    $root.covey.v1.Item.encode(message.lastEvaluatedKey, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ScanResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ScanResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.items && message.items.length))
                                message.items = [];
                            message.items.push($root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.count = value;
                            else
                                delete message.count;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.scannedCount = value;
                            else
                                delete message.scannedCount;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.lastEvaluatedKey);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ScanResponse;
        })();

        v1.BatchGetItemRequest = (function() {

            const BatchGetItemRequest = function (properties) {
                this.requestItems = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchGetItemRequest.prototype.requestItems = $util.emptyObject;
            BatchGetItemRequest.prototype.returnConsumedCapacity = 0;

            BatchGetItemRequest.create = function(properties) {
                return new BatchGetItemRequest(properties);
            };

            BatchGetItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.requestItems != null && $Object.hasOwnProperty.call(message, "requestItems"))
                    for (let keys = $Object.keys(message.requestItems), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.KeysAndAttributes.encode(message.requestItems[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(16).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchGetItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchGetItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.requestItems === $util.emptyObject)
                                message.requestItems = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.KeysAndAttributes.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.requestItems, key);
                            message.requestItems[key] = value || new $root.covey.v1.KeysAndAttributes();
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchGetItemRequest;
        })();

        v1.KeysAndAttributes = (function() {

            const KeysAndAttributes = function (properties) {
                this.keys = [];
                this.expressionAttributeNames = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            KeysAndAttributes.prototype.keys = $util.emptyArray;
            KeysAndAttributes.prototype.consistentRead = null;
            KeysAndAttributes.prototype.projectionExpression = null;
            KeysAndAttributes.prototype.expressionAttributeNames = $util.emptyObject;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(KeysAndAttributes.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(KeysAndAttributes.prototype, "_projectionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["projectionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            KeysAndAttributes.create = function(properties) {
                return new KeysAndAttributes(properties);
            };

            KeysAndAttributes.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.keys != null && message.keys.length)
                    for (let i = 0; i < message.keys.length; ++i)
                        $root.covey.v1.Item.encode(message.keys[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(16).bool(message.consistentRead);
                if (message.projectionExpression != null && $Object.hasOwnProperty.call(message, "projectionExpression"))
                    writer.uint32(26).string(message.projectionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            KeysAndAttributes.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.KeysAndAttributes();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keys && message.keys.length))
                                message.keys = [];
                            message.keys.push($root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projectionExpression = reader.stringVerify();
                            message._projectionExpression = "projectionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return KeysAndAttributes;
        })();

        v1.BatchGetItemResponse = (function() {

            const BatchGetItemResponse = function (properties) {
                this.responses = {};
                this.unprocessedKeys = {};
                this.consumedCapacity = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchGetItemResponse.prototype.responses = $util.emptyObject;
            BatchGetItemResponse.prototype.unprocessedKeys = $util.emptyObject;
            BatchGetItemResponse.prototype.consumedCapacity = $util.emptyArray;

            BatchGetItemResponse.create = function(properties) {
                return new BatchGetItemResponse(properties);
            };

            BatchGetItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.responses != null && $Object.hasOwnProperty.call(message, "responses"))
                    for (let keys = $Object.keys(message.responses), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.ItemList.encode(message.responses[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.unprocessedKeys != null && $Object.hasOwnProperty.call(message, "unprocessedKeys"))
                    for (let keys = $Object.keys(message.unprocessedKeys), i = 0; i < keys.length; ++i) {
                        writer.uint32(18).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.KeysAndAttributes.encode(message.unprocessedKeys[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchGetItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchGetItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.responses === $util.emptyObject)
                                message.responses = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.ItemList.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.responses, key);
                            message.responses[key] = value || new $root.covey.v1.ItemList();
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (message.unprocessedKeys === $util.emptyObject)
                                message.unprocessedKeys = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.KeysAndAttributes.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.unprocessedKeys, key);
                            message.unprocessedKeys[key] = value || new $root.covey.v1.KeysAndAttributes();
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchGetItemResponse;
        })();

        v1.ItemList = (function() {

            const ItemList = function (properties) {
                this.items = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ItemList.prototype.items = $util.emptyArray;

            ItemList.create = function(properties) {
                return new ItemList(properties);
            };

            ItemList.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.items != null && message.items.length)
                    for (let i = 0; i < message.items.length; ++i)
                        $root.covey.v1.Item.encode(message.items[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ItemList.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ItemList();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.items && message.items.length))
                                message.items = [];
                            message.items.push($root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ItemList;
        })();

        v1.BatchWriteItemRequest = (function() {

            const BatchWriteItemRequest = function (properties) {
                this.requestItems = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchWriteItemRequest.prototype.requestItems = $util.emptyObject;
            BatchWriteItemRequest.prototype.returnConsumedCapacity = 0;
            BatchWriteItemRequest.prototype.returnItemCollectionMetrics = 0;

            BatchWriteItemRequest.create = function(properties) {
                return new BatchWriteItemRequest(properties);
            };

            BatchWriteItemRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.requestItems != null && $Object.hasOwnProperty.call(message, "requestItems"))
                    for (let keys = $Object.keys(message.requestItems), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.WriteRequestList.encode(message.requestItems[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(16).int32(message.returnConsumedCapacity);
                if (message.returnItemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "returnItemCollectionMetrics") && message.returnItemCollectionMetrics !== 0)
                    writer.uint32(24).int32(message.returnItemCollectionMetrics);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchWriteItemRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchWriteItemRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.requestItems === $util.emptyObject)
                                message.requestItems = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.WriteRequestList.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.requestItems, key);
                            message.requestItems[key] = value || new $root.covey.v1.WriteRequestList();
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnItemCollectionMetrics = value;
                            else
                                delete message.returnItemCollectionMetrics;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchWriteItemRequest;
        })();

        v1.WriteRequestList = (function() {

            const WriteRequestList = function (properties) {
                this.requests = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            WriteRequestList.prototype.requests = $util.emptyArray;

            WriteRequestList.create = function(properties) {
                return new WriteRequestList(properties);
            };

            WriteRequestList.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.requests != null && message.requests.length)
                    for (let i = 0; i < message.requests.length; ++i)
                        $root.covey.v1.WriteRequest.encode(message.requests[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            WriteRequestList.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.WriteRequestList();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.requests && message.requests.length))
                                message.requests = [];
                            message.requests.push($root.covey.v1.WriteRequest.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return WriteRequestList;
        })();

        v1.WriteRequest = (function() {

            const WriteRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            WriteRequest.prototype.putRequest = null;
            WriteRequest.prototype.deleteRequest = null;

            let $oneOfFields;

            $Object.defineProperty(WriteRequest.prototype, "request", {
                get: $util.oneOfGetter($oneOfFields = ["putRequest", "deleteRequest"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            WriteRequest.create = function(properties) {
                return new WriteRequest(properties);
            };

            WriteRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.putRequest != null && $Object.hasOwnProperty.call(message, "putRequest"))
                    $root.covey.v1.PutRequest.encode(message.putRequest, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.deleteRequest != null && $Object.hasOwnProperty.call(message, "deleteRequest"))
                    $root.covey.v1.DeleteRequest.encode(message.deleteRequest, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            WriteRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.WriteRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.putRequest = $root.covey.v1.PutRequest.decode(reader, reader.size(), $undefined, _depth + 1, message.putRequest);
                            message.request = "putRequest";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.deleteRequest = $root.covey.v1.DeleteRequest.decode(reader, reader.size(), $undefined, _depth + 1, message.deleteRequest);
                            message.request = "deleteRequest";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return WriteRequest;
        })();

        v1.PutRequest = (function() {

            const PutRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PutRequest.prototype.item = null;

            PutRequest.create = function(properties) {
                return new PutRequest(properties);
            };

            PutRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PutRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PutRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PutRequest;
        })();

        v1.DeleteRequest = (function() {

            const DeleteRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteRequest.prototype.key = null;

            DeleteRequest.create = function(properties) {
                return new DeleteRequest(properties);
            };

            DeleteRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteRequest;
        })();

        v1.BatchWriteItemResponse = (function() {

            const BatchWriteItemResponse = function (properties) {
                this.unprocessedItems = {};
                this.itemCollectionMetrics = {};
                this.consumedCapacity = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchWriteItemResponse.prototype.unprocessedItems = $util.emptyObject;
            BatchWriteItemResponse.prototype.itemCollectionMetrics = $util.emptyObject;
            BatchWriteItemResponse.prototype.consumedCapacity = $util.emptyArray;

            BatchWriteItemResponse.create = function(properties) {
                return new BatchWriteItemResponse(properties);
            };

            BatchWriteItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.unprocessedItems != null && $Object.hasOwnProperty.call(message, "unprocessedItems"))
                    for (let keys = $Object.keys(message.unprocessedItems), i = 0; i < keys.length; ++i) {
                        writer.uint32(10).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.WriteRequestList.encode(message.unprocessedItems[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.itemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "itemCollectionMetrics"))
                    for (let keys = $Object.keys(message.itemCollectionMetrics), i = 0; i < keys.length; ++i) {
                        writer.uint32(18).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.ItemCollectionMetricsList.encode(message.itemCollectionMetrics[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchWriteItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchWriteItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (message.unprocessedItems === $util.emptyObject)
                                message.unprocessedItems = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.WriteRequestList.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.unprocessedItems, key);
                            message.unprocessedItems[key] = value || new $root.covey.v1.WriteRequestList();
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (message.itemCollectionMetrics === $util.emptyObject)
                                message.itemCollectionMetrics = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.ItemCollectionMetricsList.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.itemCollectionMetrics, key);
                            message.itemCollectionMetrics[key] = value || new $root.covey.v1.ItemCollectionMetricsList();
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchWriteItemResponse;
        })();

        v1.ItemCollectionMetricsList = (function() {

            const ItemCollectionMetricsList = function (properties) {
                this.metrics = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ItemCollectionMetricsList.prototype.metrics = $util.emptyArray;

            ItemCollectionMetricsList.create = function(properties) {
                return new ItemCollectionMetricsList(properties);
            };

            ItemCollectionMetricsList.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.metrics != null && message.metrics.length)
                    for (let i = 0; i < message.metrics.length; ++i)
                        $root.covey.v1.ItemCollectionMetrics.encode(message.metrics[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ItemCollectionMetricsList.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ItemCollectionMetricsList();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.metrics && message.metrics.length))
                                message.metrics = [];
                            message.metrics.push($root.covey.v1.ItemCollectionMetrics.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ItemCollectionMetricsList;
        })();

        v1.TransactGetItemsRequest = (function() {

            const TransactGetItemsRequest = function (properties) {
                this.transactItems = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactGetItemsRequest.prototype.transactItems = $util.emptyArray;
            TransactGetItemsRequest.prototype.returnConsumedCapacity = 0;

            TransactGetItemsRequest.create = function(properties) {
                return new TransactGetItemsRequest(properties);
            };

            TransactGetItemsRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.transactItems != null && message.transactItems.length)
                    for (let i = 0; i < message.transactItems.length; ++i)
                        $root.covey.v1.TransactGetItem.encode(message.transactItems[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(16).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactGetItemsRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactGetItemsRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.transactItems && message.transactItems.length))
                                message.transactItems = [];
                            message.transactItems.push($root.covey.v1.TransactGetItem.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactGetItemsRequest;
        })();

        v1.TransactGetItem = (function() {

            const TransactGetItem = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactGetItem.prototype.get = null;

            TransactGetItem.create = function(properties) {
                return new TransactGetItem(properties);
            };

            TransactGetItem.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.get != null && $Object.hasOwnProperty.call(message, "get"))
                    $root.covey.v1.TransactGet.encode(message.get, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactGetItem.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactGetItem();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.get = $root.covey.v1.TransactGet.decode(reader, reader.size(), $undefined, _depth + 1, message.get);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactGetItem;
        })();

        v1.TransactGet = (function() {

            const TransactGet = function (properties) {
                this.expressionAttributeNames = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactGet.prototype.tableName = "";
            TransactGet.prototype.key = null;
            TransactGet.prototype.projectionExpression = null;
            TransactGet.prototype.expressionAttributeNames = $util.emptyObject;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactGet.prototype, "_projectionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["projectionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactGet.create = function(properties) {
                return new TransactGet(properties);
            };

            TransactGet.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.projectionExpression != null && $Object.hasOwnProperty.call(message, "projectionExpression"))
                    writer.uint32(26).string(message.projectionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactGet.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactGet();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projectionExpression = reader.stringVerify();
                            message._projectionExpression = "projectionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactGet;
        })();

        v1.TransactGetItemsResponse = (function() {

            const TransactGetItemsResponse = function (properties) {
                this.responses = [];
                this.consumedCapacity = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactGetItemsResponse.prototype.responses = $util.emptyArray;
            TransactGetItemsResponse.prototype.consumedCapacity = $util.emptyArray;

            TransactGetItemsResponse.create = function(properties) {
                return new TransactGetItemsResponse(properties);
            };

            TransactGetItemsResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.responses != null && message.responses.length)
                    for (let i = 0; i < message.responses.length; ++i)
                        $root.covey.v1.ItemResponse.encode(message.responses[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactGetItemsResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactGetItemsResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.responses && message.responses.length))
                                message.responses = [];
                            message.responses.push($root.covey.v1.ItemResponse.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactGetItemsResponse;
        })();

        v1.ItemResponse = (function() {

            const ItemResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ItemResponse.prototype.item = null;

            ItemResponse.create = function(properties) {
                return new ItemResponse(properties);
            };

            ItemResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ItemResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ItemResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ItemResponse;
        })();

        v1.TransactWriteItemsRequest = (function() {

            const TransactWriteItemsRequest = function (properties) {
                this.transactItems = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactWriteItemsRequest.prototype.transactItems = $util.emptyArray;
            TransactWriteItemsRequest.prototype.clientRequestToken = null;
            TransactWriteItemsRequest.prototype.returnConsumedCapacity = 0;
            TransactWriteItemsRequest.prototype.returnItemCollectionMetrics = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactWriteItemsRequest.prototype, "_clientRequestToken", {
                get: $util.oneOfGetter($oneOfFields = ["clientRequestToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactWriteItemsRequest.create = function(properties) {
                return new TransactWriteItemsRequest(properties);
            };

            TransactWriteItemsRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.transactItems != null && message.transactItems.length)
                    for (let i = 0; i < message.transactItems.length; ++i)
                        $root.covey.v1.TransactWriteItem.encode(message.transactItems[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.clientRequestToken != null && $Object.hasOwnProperty.call(message, "clientRequestToken"))
                    writer.uint32(18).string(message.clientRequestToken);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(24).int32(message.returnConsumedCapacity);
                if (message.returnItemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "returnItemCollectionMetrics") && message.returnItemCollectionMetrics !== 0)
                    writer.uint32(32).int32(message.returnItemCollectionMetrics);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactWriteItemsRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactWriteItemsRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.transactItems && message.transactItems.length))
                                message.transactItems = [];
                            message.transactItems.push($root.covey.v1.TransactWriteItem.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.clientRequestToken = reader.stringVerify();
                            message._clientRequestToken = "clientRequestToken";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnItemCollectionMetrics = value;
                            else
                                delete message.returnItemCollectionMetrics;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactWriteItemsRequest;
        })();

        v1.TransactWriteItem = (function() {

            const TransactWriteItem = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactWriteItem.prototype.conditionCheck = null;
            TransactWriteItem.prototype.put = null;
            TransactWriteItem.prototype["delete"] = null;
            TransactWriteItem.prototype.update = null;

            let $oneOfFields;

            $Object.defineProperty(TransactWriteItem.prototype, "action", {
                get: $util.oneOfGetter($oneOfFields = ["conditionCheck", "put", "delete", "update"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactWriteItem.create = function(properties) {
                return new TransactWriteItem(properties);
            };

            TransactWriteItem.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.conditionCheck != null && $Object.hasOwnProperty.call(message, "conditionCheck"))
                    $root.covey.v1.TransactConditionCheck.encode(message.conditionCheck, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.put != null && $Object.hasOwnProperty.call(message, "put"))
                    $root.covey.v1.TransactPut.encode(message.put, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message["delete"] != null && $Object.hasOwnProperty.call(message, "delete"))
                    $root.covey.v1.TransactDelete.encode(message["delete"], writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.update != null && $Object.hasOwnProperty.call(message, "update"))
                    $root.covey.v1.TransactUpdate.encode(message.update, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactWriteItem.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactWriteItem();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.conditionCheck = $root.covey.v1.TransactConditionCheck.decode(reader, reader.size(), $undefined, _depth + 1, message.conditionCheck);
                            message.action = "conditionCheck";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.put = $root.covey.v1.TransactPut.decode(reader, reader.size(), $undefined, _depth + 1, message.put);
                            message.action = "put";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message["delete"] = $root.covey.v1.TransactDelete.decode(reader, reader.size(), $undefined, _depth + 1, message["delete"]);
                            message.action = "delete";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.update = $root.covey.v1.TransactUpdate.decode(reader, reader.size(), $undefined, _depth + 1, message.update);
                            message.action = "update";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactWriteItem;
        })();

        v1.TransactConditionCheck = (function() {

            const TransactConditionCheck = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactConditionCheck.prototype.tableName = "";
            TransactConditionCheck.prototype.key = null;
            TransactConditionCheck.prototype.conditionExpression = null;
            TransactConditionCheck.prototype.expressionAttributeNames = $util.emptyObject;
            TransactConditionCheck.prototype.expressionAttributeValues = $util.emptyObject;
            TransactConditionCheck.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactConditionCheck.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactConditionCheck.create = function(properties) {
                return new TransactConditionCheck(properties);
            };

            TransactConditionCheck.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(26).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(42).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(48).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactConditionCheck.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactConditionCheck();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactConditionCheck;
        })();

        v1.TransactPut = (function() {

            const TransactPut = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactPut.prototype.tableName = "";
            TransactPut.prototype.item = null;
            TransactPut.prototype.conditionExpression = null;
            TransactPut.prototype.expressionAttributeNames = $util.emptyObject;
            TransactPut.prototype.expressionAttributeValues = $util.emptyObject;
            TransactPut.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactPut.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactPut.create = function(properties) {
                return new TransactPut(properties);
            };

            TransactPut.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(26).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(42).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(48).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactPut.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactPut();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactPut;
        })();

        v1.TransactDelete = (function() {

            const TransactDelete = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactDelete.prototype.tableName = "";
            TransactDelete.prototype.key = null;
            TransactDelete.prototype.conditionExpression = null;
            TransactDelete.prototype.expressionAttributeNames = $util.emptyObject;
            TransactDelete.prototype.expressionAttributeValues = $util.emptyObject;
            TransactDelete.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactDelete.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactDelete.create = function(properties) {
                return new TransactDelete(properties);
            };

            TransactDelete.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(26).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(34).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(42).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(48).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactDelete.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactDelete();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactDelete;
        })();

        v1.TransactUpdate = (function() {

            const TransactUpdate = function (properties) {
                this.expressionAttributeNames = {};
                this.expressionAttributeValues = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactUpdate.prototype.tableName = "";
            TransactUpdate.prototype.key = null;
            TransactUpdate.prototype.updateExpression = null;
            TransactUpdate.prototype.conditionExpression = null;
            TransactUpdate.prototype.expressionAttributeNames = $util.emptyObject;
            TransactUpdate.prototype.expressionAttributeValues = $util.emptyObject;
            TransactUpdate.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactUpdate.prototype, "_updateExpression", {
                get: $util.oneOfGetter($oneOfFields = ["updateExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TransactUpdate.prototype, "_conditionExpression", {
                get: $util.oneOfGetter($oneOfFields = ["conditionExpression"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TransactUpdate.create = function(properties) {
                return new TransactUpdate(properties);
            };

            TransactUpdate.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.key != null && $Object.hasOwnProperty.call(message, "key"))
                    $root.covey.v1.Item.encode(message.key, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.updateExpression != null && $Object.hasOwnProperty.call(message, "updateExpression"))
                    writer.uint32(26).string(message.updateExpression);
                if (message.conditionExpression != null && $Object.hasOwnProperty.call(message, "conditionExpression"))
                    writer.uint32(34).string(message.conditionExpression);
                if (message.expressionAttributeNames != null && $Object.hasOwnProperty.call(message, "expressionAttributeNames"))
                    for (let keys = $Object.keys(message.expressionAttributeNames), i = 0; i < keys.length; ++i)
                        writer.uint32(42).fork().uint32(10).string(keys[i]).uint32(18).string(message.expressionAttributeNames[keys[i]]).ldelim();
                if (message.expressionAttributeValues != null && $Object.hasOwnProperty.call(message, "expressionAttributeValues"))
                    for (let keys = $Object.keys(message.expressionAttributeValues), i = 0; i < keys.length; ++i) {
                        writer.uint32(50).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.AttributeValue.encode(message.expressionAttributeValues[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(56).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactUpdate.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactUpdate();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.key = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.key);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.updateExpression = reader.stringVerify();
                            message._updateExpression = "updateExpression";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.conditionExpression = reader.stringVerify();
                            message._conditionExpression = "conditionExpression";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeNames === $util.emptyObject)
                                message.expressionAttributeNames = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = "";
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = reader.stringVerify();
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeNames, key);
                            message.expressionAttributeNames[key] = value;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (message.expressionAttributeValues === $util.emptyObject)
                                message.expressionAttributeValues = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.expressionAttributeValues, key);
                            message.expressionAttributeValues[key] = value || new $root.covey.v1.AttributeValue();
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactUpdate;
        })();

        v1.TransactWriteItemsResponse = (function() {

            const TransactWriteItemsResponse = function (properties) {
                this.consumedCapacity = [];
                this.itemCollectionMetrics = {};
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TransactWriteItemsResponse.prototype.consumedCapacity = $util.emptyArray;
            TransactWriteItemsResponse.prototype.itemCollectionMetrics = $util.emptyObject;

            TransactWriteItemsResponse.create = function(properties) {
                return new TransactWriteItemsResponse(properties);
            };

            TransactWriteItemsResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.itemCollectionMetrics != null && $Object.hasOwnProperty.call(message, "itemCollectionMetrics"))
                    for (let keys = $Object.keys(message.itemCollectionMetrics), i = 0; i < keys.length; ++i) {
                        writer.uint32(18).fork().uint32(10).string(keys[i]);
                        $root.covey.v1.ItemCollectionMetricsList.encode(message.itemCollectionMetrics[keys[i]], writer.uint32(18).fork(), _depth + 1).ldelim().ldelim();
                    }
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TransactWriteItemsResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, key, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TransactWriteItemsResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (message.itemCollectionMetrics === $util.emptyObject)
                                message.itemCollectionMetrics = {};
                            let end2 = reader.size() + reader.pos;
                            if (end2 > reader.len)
                                throw $RangeError("index out of range");
                            reader.len = end2;
                            key = "";
                            value = null;
                            while (reader.pos < end2) {
                                let tag2 = reader.tag();
                                wireType = tag2 & 7;
                                switch (tag2 >>>= 3) {
                                case 1:
                                    if (wireType !== 2)
                                        break;
                                    key = reader.mapKey();
                                    continue;
                                case 2:
                                    if (wireType !== 2)
                                        break;
                                    value = $root.covey.v1.ItemCollectionMetricsList.decode(reader, reader.size(), $undefined, _depth + 1, value);
                                    continue;
                                }
                                reader.skipType(wireType, _depth, tag2);
                            }
                            if (reader.pos !== end2)
                                throw $RangeError("index out of range");
                            reader.len = end;
                            if (key === "__proto__")
                                $util.makeProp(message.itemCollectionMetrics, key);
                            message.itemCollectionMetrics[key] = value || new $root.covey.v1.ItemCollectionMetricsList();
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TransactWriteItemsResponse;
        })();

        v1.ExecuteStatementRequest = (function() {

            const ExecuteStatementRequest = function (properties) {
                this.parameters = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ExecuteStatementRequest.prototype.statement = "";
            ExecuteStatementRequest.prototype.parameters = $util.emptyArray;
            ExecuteStatementRequest.prototype.consistentRead = null;
            ExecuteStatementRequest.prototype.nextToken = null;
            ExecuteStatementRequest.prototype.returnConsumedCapacity = 0;
            ExecuteStatementRequest.prototype.limit = null;
            ExecuteStatementRequest.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ExecuteStatementRequest.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ExecuteStatementRequest.prototype, "_nextToken", {
                get: $util.oneOfGetter($oneOfFields = ["nextToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ExecuteStatementRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ExecuteStatementRequest.create = function(properties) {
                return new ExecuteStatementRequest(properties);
            };

            ExecuteStatementRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.statement != null && $Object.hasOwnProperty.call(message, "statement") && message.statement !== "")
                    writer.uint32(10).string(message.statement);
                if (message.parameters != null && message.parameters.length)
                    for (let i = 0; i < message.parameters.length; ++i)
                        $root.covey.v1.AttributeValue.encode(message.parameters[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(24).bool(message.consistentRead);
                if (message.nextToken != null && $Object.hasOwnProperty.call(message, "nextToken"))
                    writer.uint32(34).string(message.nextToken);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(40).int32(message.returnConsumedCapacity);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(48).int32(message.limit);
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(56).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ExecuteStatementRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ExecuteStatementRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.statement = value;
                            else
                                delete message.statement;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.parameters && message.parameters.length))
                                message.parameters = [];
                            message.parameters.push($root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.nextToken = reader.stringVerify();
                            message._nextToken = "nextToken";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ExecuteStatementRequest;
        })();

        v1.ExecuteStatementResponse = (function() {

            const ExecuteStatementResponse = function (properties) {
                this.items = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ExecuteStatementResponse.prototype.items = $util.emptyArray;
            ExecuteStatementResponse.prototype.nextToken = null;
            ExecuteStatementResponse.prototype.lastEvaluatedKey = null;
            ExecuteStatementResponse.prototype.consumedCapacity = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ExecuteStatementResponse.prototype, "_nextToken", {
                get: $util.oneOfGetter($oneOfFields = ["nextToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ExecuteStatementResponse.create = function(properties) {
                return new ExecuteStatementResponse(properties);
            };

            ExecuteStatementResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.items != null && message.items.length)
                    for (let i = 0; i < message.items.length; ++i)
                        $root.covey.v1.Item.encode(message.items[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.nextToken != null && $Object.hasOwnProperty.call(message, "nextToken"))
                    writer.uint32(18).string(message.nextToken);
                if (message.lastEvaluatedKey != null && $Object.hasOwnProperty.call(message, "lastEvaluatedKey"))
                    $root.covey.v1.Item.encode(message.lastEvaluatedKey, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && $Object.hasOwnProperty.call(message, "consumedCapacity"))
                    $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ExecuteStatementResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ExecuteStatementResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.items && message.items.length))
                                message.items = [];
                            message.items.push($root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.nextToken = reader.stringVerify();
                            message._nextToken = "nextToken";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedKey = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.lastEvaluatedKey);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.consumedCapacity = $root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1, message.consumedCapacity);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ExecuteStatementResponse;
        })();

        v1.BatchExecuteStatementRequest = (function() {

            const BatchExecuteStatementRequest = function (properties) {
                this.statements = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchExecuteStatementRequest.prototype.statements = $util.emptyArray;
            BatchExecuteStatementRequest.prototype.returnConsumedCapacity = 0;

            BatchExecuteStatementRequest.create = function(properties) {
                return new BatchExecuteStatementRequest(properties);
            };

            BatchExecuteStatementRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.statements != null && message.statements.length)
                    for (let i = 0; i < message.statements.length; ++i)
                        $root.covey.v1.BatchStatementRequest.encode(message.statements[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(16).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchExecuteStatementRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchExecuteStatementRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.statements && message.statements.length))
                                message.statements = [];
                            message.statements.push($root.covey.v1.BatchStatementRequest.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchExecuteStatementRequest;
        })();

        v1.BatchStatementRequest = (function() {

            const BatchStatementRequest = function (properties) {
                this.parameters = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchStatementRequest.prototype.statement = "";
            BatchStatementRequest.prototype.parameters = $util.emptyArray;
            BatchStatementRequest.prototype.consistentRead = null;
            BatchStatementRequest.prototype.returnValuesOnConditionCheckFailure = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(BatchStatementRequest.prototype, "_consistentRead", {
                get: $util.oneOfGetter($oneOfFields = ["consistentRead"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            BatchStatementRequest.create = function(properties) {
                return new BatchStatementRequest(properties);
            };

            BatchStatementRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.statement != null && $Object.hasOwnProperty.call(message, "statement") && message.statement !== "")
                    writer.uint32(10).string(message.statement);
                if (message.parameters != null && message.parameters.length)
                    for (let i = 0; i < message.parameters.length; ++i)
                        $root.covey.v1.AttributeValue.encode(message.parameters[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.consistentRead != null && $Object.hasOwnProperty.call(message, "consistentRead"))
                    writer.uint32(24).bool(message.consistentRead);
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(32).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchStatementRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchStatementRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.statement = value;
                            else
                                delete message.statement;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.parameters && message.parameters.length))
                                message.parameters = [];
                            message.parameters.push($root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            message.consistentRead = reader.bool();
                            message._consistentRead = "consistentRead";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchStatementRequest;
        })();

        v1.BatchExecuteStatementResponse = (function() {

            const BatchExecuteStatementResponse = function (properties) {
                this.responses = [];
                this.consumedCapacity = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchExecuteStatementResponse.prototype.responses = $util.emptyArray;
            BatchExecuteStatementResponse.prototype.consumedCapacity = $util.emptyArray;

            BatchExecuteStatementResponse.create = function(properties) {
                return new BatchExecuteStatementResponse(properties);
            };

            BatchExecuteStatementResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.responses != null && message.responses.length)
                    for (let i = 0; i < message.responses.length; ++i)
                        $root.covey.v1.BatchStatementResponse.encode(message.responses[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchExecuteStatementResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchExecuteStatementResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.responses && message.responses.length))
                                message.responses = [];
                            message.responses.push($root.covey.v1.BatchStatementResponse.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchExecuteStatementResponse;
        })();

        v1.BatchStatementResponse = (function() {

            const BatchStatementResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchStatementResponse.prototype.error = null;
            BatchStatementResponse.prototype.tableName = null;
            BatchStatementResponse.prototype.item = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(BatchStatementResponse.prototype, "_tableName", {
                get: $util.oneOfGetter($oneOfFields = ["tableName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            BatchStatementResponse.create = function(properties) {
                return new BatchStatementResponse(properties);
            };

            BatchStatementResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.error != null && $Object.hasOwnProperty.call(message, "error"))
                    $root.covey.v1.BatchStatementError.encode(message.error, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName"))
                    writer.uint32(18).string(message.tableName);
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchStatementResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchStatementResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.error = $root.covey.v1.BatchStatementError.decode(reader, reader.size(), $undefined, _depth + 1, message.error);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.tableName = reader.stringVerify();
                            message._tableName = "tableName";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchStatementResponse;
        })();

        v1.BatchStatementError = (function() {

            const BatchStatementError = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BatchStatementError.prototype.code = "";
            BatchStatementError.prototype.message = "";
            BatchStatementError.prototype.item = null;

            BatchStatementError.create = function(properties) {
                return new BatchStatementError(properties);
            };

            BatchStatementError.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.code != null && $Object.hasOwnProperty.call(message, "code") && message.code !== "")
                    writer.uint32(10).string(message.code);
                if (message.message != null && $Object.hasOwnProperty.call(message, "message") && message.message !== "")
                    writer.uint32(18).string(message.message);
                if (message.item != null && $Object.hasOwnProperty.call(message, "item"))
                    $root.covey.v1.Item.encode(message.item, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BatchStatementError.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BatchStatementError();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.code = value;
                            else
                                delete message.code;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.message = value;
                            else
                                delete message.message;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.item = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.item);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BatchStatementError;
        })();

        v1.ExecuteTransactionRequest = (function() {

            const ExecuteTransactionRequest = function (properties) {
                this.transactStatements = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ExecuteTransactionRequest.prototype.transactStatements = $util.emptyArray;
            ExecuteTransactionRequest.prototype.clientRequestToken = null;
            ExecuteTransactionRequest.prototype.returnConsumedCapacity = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ExecuteTransactionRequest.prototype, "_clientRequestToken", {
                get: $util.oneOfGetter($oneOfFields = ["clientRequestToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ExecuteTransactionRequest.create = function(properties) {
                return new ExecuteTransactionRequest(properties);
            };

            ExecuteTransactionRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.transactStatements != null && message.transactStatements.length)
                    for (let i = 0; i < message.transactStatements.length; ++i)
                        $root.covey.v1.ParameterizedStatement.encode(message.transactStatements[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.clientRequestToken != null && $Object.hasOwnProperty.call(message, "clientRequestToken"))
                    writer.uint32(18).string(message.clientRequestToken);
                if (message.returnConsumedCapacity != null && $Object.hasOwnProperty.call(message, "returnConsumedCapacity") && message.returnConsumedCapacity !== 0)
                    writer.uint32(24).int32(message.returnConsumedCapacity);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ExecuteTransactionRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ExecuteTransactionRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.transactStatements && message.transactStatements.length))
                                message.transactStatements = [];
                            message.transactStatements.push($root.covey.v1.ParameterizedStatement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.clientRequestToken = reader.stringVerify();
                            message._clientRequestToken = "clientRequestToken";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnConsumedCapacity = value;
                            else
                                delete message.returnConsumedCapacity;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ExecuteTransactionRequest;
        })();

        v1.ParameterizedStatement = (function() {

            const ParameterizedStatement = function (properties) {
                this.parameters = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ParameterizedStatement.prototype.statement = "";
            ParameterizedStatement.prototype.parameters = $util.emptyArray;
            ParameterizedStatement.prototype.returnValuesOnConditionCheckFailure = 0;

            ParameterizedStatement.create = function(properties) {
                return new ParameterizedStatement(properties);
            };

            ParameterizedStatement.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.statement != null && $Object.hasOwnProperty.call(message, "statement") && message.statement !== "")
                    writer.uint32(10).string(message.statement);
                if (message.parameters != null && message.parameters.length)
                    for (let i = 0; i < message.parameters.length; ++i)
                        $root.covey.v1.AttributeValue.encode(message.parameters[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.returnValuesOnConditionCheckFailure != null && $Object.hasOwnProperty.call(message, "returnValuesOnConditionCheckFailure") && message.returnValuesOnConditionCheckFailure !== 0)
                    writer.uint32(24).int32(message.returnValuesOnConditionCheckFailure);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ParameterizedStatement.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ParameterizedStatement();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.statement = value;
                            else
                                delete message.statement;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.parameters && message.parameters.length))
                                message.parameters = [];
                            message.parameters.push($root.covey.v1.AttributeValue.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.returnValuesOnConditionCheckFailure = value;
                            else
                                delete message.returnValuesOnConditionCheckFailure;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ParameterizedStatement;
        })();

        v1.ExecuteTransactionResponse = (function() {

            const ExecuteTransactionResponse = function (properties) {
                this.responses = [];
                this.consumedCapacity = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ExecuteTransactionResponse.prototype.responses = $util.emptyArray;
            ExecuteTransactionResponse.prototype.consumedCapacity = $util.emptyArray;

            ExecuteTransactionResponse.create = function(properties) {
                return new ExecuteTransactionResponse(properties);
            };

            ExecuteTransactionResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.responses != null && message.responses.length)
                    for (let i = 0; i < message.responses.length; ++i)
                        $root.covey.v1.ItemResponse.encode(message.responses[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.consumedCapacity != null && message.consumedCapacity.length)
                    for (let i = 0; i < message.consumedCapacity.length; ++i)
                        $root.covey.v1.ConsumedCapacity.encode(message.consumedCapacity[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ExecuteTransactionResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ExecuteTransactionResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.responses && message.responses.length))
                                message.responses = [];
                            message.responses.push($root.covey.v1.ItemResponse.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.consumedCapacity && message.consumedCapacity.length))
                                message.consumedCapacity = [];
                            message.consumedCapacity.push($root.covey.v1.ConsumedCapacity.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ExecuteTransactionResponse;
        })();

        v1.PutResourcePolicyRequest = (function() {

            const PutResourcePolicyRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PutResourcePolicyRequest.prototype.resourceArn = "";
            PutResourcePolicyRequest.prototype.policy = "";
            PutResourcePolicyRequest.prototype.expectedRevisionId = null;
            PutResourcePolicyRequest.prototype.confirmRemoveSelfResourceAccess = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(PutResourcePolicyRequest.prototype, "_expectedRevisionId", {
                get: $util.oneOfGetter($oneOfFields = ["expectedRevisionId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(PutResourcePolicyRequest.prototype, "_confirmRemoveSelfResourceAccess", {
                get: $util.oneOfGetter($oneOfFields = ["confirmRemoveSelfResourceAccess"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            PutResourcePolicyRequest.create = function(properties) {
                return new PutResourcePolicyRequest(properties);
            };

            PutResourcePolicyRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.policy != null && $Object.hasOwnProperty.call(message, "policy") && message.policy !== "")
                    writer.uint32(18).string(message.policy);
                if (message.expectedRevisionId != null && $Object.hasOwnProperty.call(message, "expectedRevisionId"))
                    writer.uint32(26).string(message.expectedRevisionId);
                if (message.confirmRemoveSelfResourceAccess != null && $Object.hasOwnProperty.call(message, "confirmRemoveSelfResourceAccess"))
                    writer.uint32(32).bool(message.confirmRemoveSelfResourceAccess);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PutResourcePolicyRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PutResourcePolicyRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.policy = value;
                            else
                                delete message.policy;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.expectedRevisionId = reader.stringVerify();
                            message._expectedRevisionId = "expectedRevisionId";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            message.confirmRemoveSelfResourceAccess = reader.bool();
                            message._confirmRemoveSelfResourceAccess = "confirmRemoveSelfResourceAccess";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PutResourcePolicyRequest;
        })();

        v1.PutResourcePolicyResponse = (function() {

            const PutResourcePolicyResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PutResourcePolicyResponse.prototype.revisionId = "";

            PutResourcePolicyResponse.create = function(properties) {
                return new PutResourcePolicyResponse(properties);
            };

            PutResourcePolicyResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.revisionId != null && $Object.hasOwnProperty.call(message, "revisionId") && message.revisionId !== "")
                    writer.uint32(10).string(message.revisionId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PutResourcePolicyResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PutResourcePolicyResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.revisionId = value;
                            else
                                delete message.revisionId;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PutResourcePolicyResponse;
        })();

        v1.GetResourcePolicyRequest = (function() {

            const GetResourcePolicyRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetResourcePolicyRequest.prototype.resourceArn = "";

            GetResourcePolicyRequest.create = function(properties) {
                return new GetResourcePolicyRequest(properties);
            };

            GetResourcePolicyRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetResourcePolicyRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetResourcePolicyRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetResourcePolicyRequest;
        })();

        v1.GetResourcePolicyResponse = (function() {

            const GetResourcePolicyResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetResourcePolicyResponse.prototype.policy = "";
            GetResourcePolicyResponse.prototype.revisionId = "";

            GetResourcePolicyResponse.create = function(properties) {
                return new GetResourcePolicyResponse(properties);
            };

            GetResourcePolicyResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.policy != null && $Object.hasOwnProperty.call(message, "policy") && message.policy !== "")
                    writer.uint32(10).string(message.policy);
                if (message.revisionId != null && $Object.hasOwnProperty.call(message, "revisionId") && message.revisionId !== "")
                    writer.uint32(18).string(message.revisionId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetResourcePolicyResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetResourcePolicyResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.policy = value;
                            else
                                delete message.policy;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.revisionId = value;
                            else
                                delete message.revisionId;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetResourcePolicyResponse;
        })();

        v1.DeleteResourcePolicyRequest = (function() {

            const DeleteResourcePolicyRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteResourcePolicyRequest.prototype.resourceArn = "";
            DeleteResourcePolicyRequest.prototype.expectedRevisionId = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(DeleteResourcePolicyRequest.prototype, "_expectedRevisionId", {
                get: $util.oneOfGetter($oneOfFields = ["expectedRevisionId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            DeleteResourcePolicyRequest.create = function(properties) {
                return new DeleteResourcePolicyRequest(properties);
            };

            DeleteResourcePolicyRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.expectedRevisionId != null && $Object.hasOwnProperty.call(message, "expectedRevisionId"))
                    writer.uint32(18).string(message.expectedRevisionId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteResourcePolicyRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteResourcePolicyRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.expectedRevisionId = reader.stringVerify();
                            message._expectedRevisionId = "expectedRevisionId";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteResourcePolicyRequest;
        })();

        v1.DeleteResourcePolicyResponse = (function() {

            const DeleteResourcePolicyResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DeleteResourcePolicyResponse.prototype.revisionId = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(DeleteResourcePolicyResponse.prototype, "_revisionId", {
                get: $util.oneOfGetter($oneOfFields = ["revisionId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            DeleteResourcePolicyResponse.create = function(properties) {
                return new DeleteResourcePolicyResponse(properties);
            };

            DeleteResourcePolicyResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.revisionId != null && $Object.hasOwnProperty.call(message, "revisionId"))
                    writer.uint32(10).string(message.revisionId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DeleteResourcePolicyResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DeleteResourcePolicyResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.revisionId = reader.stringVerify();
                            message._revisionId = "revisionId";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DeleteResourcePolicyResponse;
        })();

        v1.TagResourceRequest = (function() {

            const TagResourceRequest = function (properties) {
                this.tags = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TagResourceRequest.prototype.resourceArn = "";
            TagResourceRequest.prototype.tags = $util.emptyArray;

            TagResourceRequest.create = function(properties) {
                return new TagResourceRequest(properties);
            };

            TagResourceRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.tags != null && message.tags.length)
                    for (let i = 0; i < message.tags.length; ++i)
                        $root.covey.v1.Tag.encode(message.tags[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TagResourceRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TagResourceRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.tags && message.tags.length))
                                message.tags = [];
                            message.tags.push($root.covey.v1.Tag.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TagResourceRequest;
        })();

        v1.TagResourceResponse = (function() {

            const TagResourceResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TagResourceResponse.create = function(properties) {
                return new TagResourceResponse(properties);
            };

            TagResourceResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TagResourceResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TagResourceResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    reader.skipType(tag & 7, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TagResourceResponse;
        })();

        v1.UntagResourceRequest = (function() {

            const UntagResourceRequest = function (properties) {
                this.tagKeys = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UntagResourceRequest.prototype.resourceArn = "";
            UntagResourceRequest.prototype.tagKeys = $util.emptyArray;

            UntagResourceRequest.create = function(properties) {
                return new UntagResourceRequest(properties);
            };

            UntagResourceRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.tagKeys != null && message.tagKeys.length)
                    for (let i = 0; i < message.tagKeys.length; ++i)
                        writer.uint32(18).string(message.tagKeys[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UntagResourceRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UntagResourceRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.tagKeys && message.tagKeys.length))
                                message.tagKeys = [];
                            message.tagKeys.push(reader.stringVerify());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UntagResourceRequest;
        })();

        v1.UntagResourceResponse = (function() {

            const UntagResourceResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UntagResourceResponse.create = function(properties) {
                return new UntagResourceResponse(properties);
            };

            UntagResourceResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UntagResourceResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UntagResourceResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    reader.skipType(tag & 7, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UntagResourceResponse;
        })();

        v1.ListTagsOfResourceRequest = (function() {

            const ListTagsOfResourceRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListTagsOfResourceRequest.prototype.resourceArn = "";
            ListTagsOfResourceRequest.prototype.nextToken = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListTagsOfResourceRequest.prototype, "_nextToken", {
                get: $util.oneOfGetter($oneOfFields = ["nextToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListTagsOfResourceRequest.create = function(properties) {
                return new ListTagsOfResourceRequest(properties);
            };

            ListTagsOfResourceRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.resourceArn != null && $Object.hasOwnProperty.call(message, "resourceArn") && message.resourceArn !== "")
                    writer.uint32(10).string(message.resourceArn);
                if (message.nextToken != null && $Object.hasOwnProperty.call(message, "nextToken"))
                    writer.uint32(18).string(message.nextToken);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListTagsOfResourceRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListTagsOfResourceRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.resourceArn = value;
                            else
                                delete message.resourceArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.nextToken = reader.stringVerify();
                            message._nextToken = "nextToken";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListTagsOfResourceRequest;
        })();

        v1.ListTagsOfResourceResponse = (function() {

            const ListTagsOfResourceResponse = function (properties) {
                this.tags = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListTagsOfResourceResponse.prototype.tags = $util.emptyArray;
            ListTagsOfResourceResponse.prototype.nextToken = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListTagsOfResourceResponse.prototype, "_nextToken", {
                get: $util.oneOfGetter($oneOfFields = ["nextToken"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListTagsOfResourceResponse.create = function(properties) {
                return new ListTagsOfResourceResponse(properties);
            };

            ListTagsOfResourceResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tags != null && message.tags.length)
                    for (let i = 0; i < message.tags.length; ++i)
                        $root.covey.v1.Tag.encode(message.tags[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.nextToken != null && $Object.hasOwnProperty.call(message, "nextToken"))
                    writer.uint32(18).string(message.nextToken);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListTagsOfResourceResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListTagsOfResourceResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.tags && message.tags.length))
                                message.tags = [];
                            message.tags.push($root.covey.v1.Tag.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.nextToken = reader.stringVerify();
                            message._nextToken = "nextToken";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListTagsOfResourceResponse;
        })();

        v1.UpdateTimeToLiveRequest = (function() {

            const UpdateTimeToLiveRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateTimeToLiveRequest.prototype.tableName = "";
            UpdateTimeToLiveRequest.prototype.timeToLiveSpecification = null;

            UpdateTimeToLiveRequest.create = function(properties) {
                return new UpdateTimeToLiveRequest(properties);
            };

            UpdateTimeToLiveRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.timeToLiveSpecification != null && $Object.hasOwnProperty.call(message, "timeToLiveSpecification"))
                    $root.covey.v1.TimeToLiveSpecification.encode(message.timeToLiveSpecification, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateTimeToLiveRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateTimeToLiveRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.timeToLiveSpecification = $root.covey.v1.TimeToLiveSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.timeToLiveSpecification);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateTimeToLiveRequest;
        })();

        v1.TimeToLiveSpecification = (function() {

            const TimeToLiveSpecification = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TimeToLiveSpecification.prototype.enabled = false;
            TimeToLiveSpecification.prototype.attributeName = "";

            TimeToLiveSpecification.create = function(properties) {
                return new TimeToLiveSpecification(properties);
            };

            TimeToLiveSpecification.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.enabled != null && $Object.hasOwnProperty.call(message, "enabled") && message.enabled !== false)
                    writer.uint32(8).bool(message.enabled);
                if (message.attributeName != null && $Object.hasOwnProperty.call(message, "attributeName") && message.attributeName !== "")
                    writer.uint32(18).string(message.attributeName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TimeToLiveSpecification.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TimeToLiveSpecification();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.enabled = value;
                            else
                                delete message.enabled;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.attributeName = value;
                            else
                                delete message.attributeName;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TimeToLiveSpecification;
        })();

        v1.UpdateTimeToLiveResponse = (function() {

            const UpdateTimeToLiveResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            UpdateTimeToLiveResponse.prototype.timeToLiveSpecification = null;

            UpdateTimeToLiveResponse.create = function(properties) {
                return new UpdateTimeToLiveResponse(properties);
            };

            UpdateTimeToLiveResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.timeToLiveSpecification != null && $Object.hasOwnProperty.call(message, "timeToLiveSpecification"))
                    $root.covey.v1.TimeToLiveSpecification.encode(message.timeToLiveSpecification, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            UpdateTimeToLiveResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.UpdateTimeToLiveResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.timeToLiveSpecification = $root.covey.v1.TimeToLiveSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.timeToLiveSpecification);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return UpdateTimeToLiveResponse;
        })();

        v1.DescribeTimeToLiveRequest = (function() {

            const DescribeTimeToLiveRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeTimeToLiveRequest.prototype.tableName = "";

            DescribeTimeToLiveRequest.create = function(properties) {
                return new DescribeTimeToLiveRequest(properties);
            };

            DescribeTimeToLiveRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeTimeToLiveRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeTimeToLiveRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeTimeToLiveRequest;
        })();

        v1.TimeToLiveStatus = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "TIME_TO_LIVE_STATUS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "TIME_TO_LIVE_STATUS_ENABLING"] = 1;
            values[valuesById[2] = "TIME_TO_LIVE_STATUS_ENABLED"] = 2;
            values[valuesById[3] = "TIME_TO_LIVE_STATUS_DISABLING"] = 3;
            values[valuesById[4] = "TIME_TO_LIVE_STATUS_DISABLED"] = 4;
            return values;
        })();

        v1.TimeToLiveDescription = (function() {

            const TimeToLiveDescription = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TimeToLiveDescription.prototype.timeToLiveStatus = 0;
            TimeToLiveDescription.prototype.attributeName = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TimeToLiveDescription.prototype, "_attributeName", {
                get: $util.oneOfGetter($oneOfFields = ["attributeName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TimeToLiveDescription.create = function(properties) {
                return new TimeToLiveDescription(properties);
            };

            TimeToLiveDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.timeToLiveStatus != null && $Object.hasOwnProperty.call(message, "timeToLiveStatus") && message.timeToLiveStatus !== 0)
                    writer.uint32(8).int32(message.timeToLiveStatus);
                if (message.attributeName != null && $Object.hasOwnProperty.call(message, "attributeName"))
                    writer.uint32(18).string(message.attributeName);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TimeToLiveDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TimeToLiveDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.timeToLiveStatus = value;
                            else
                                delete message.timeToLiveStatus;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.attributeName = reader.stringVerify();
                            message._attributeName = "attributeName";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TimeToLiveDescription;
        })();

        v1.DescribeTimeToLiveResponse = (function() {

            const DescribeTimeToLiveResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeTimeToLiveResponse.prototype.timeToLiveDescription = null;

            DescribeTimeToLiveResponse.create = function(properties) {
                return new DescribeTimeToLiveResponse(properties);
            };

            DescribeTimeToLiveResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.timeToLiveDescription != null && $Object.hasOwnProperty.call(message, "timeToLiveDescription"))
                    $root.covey.v1.TimeToLiveDescription.encode(message.timeToLiveDescription, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeTimeToLiveResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeTimeToLiveResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.timeToLiveDescription = $root.covey.v1.TimeToLiveDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.timeToLiveDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeTimeToLiveResponse;
        })();

        v1.PipelineRequest = (function() {

            const PipelineRequest = function (properties) {
                this.calls = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PipelineRequest.prototype.calls = $util.emptyArray;

            PipelineRequest.create = function(properties) {
                return new PipelineRequest(properties);
            };

            PipelineRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.calls != null && message.calls.length)
                    for (let i = 0; i < message.calls.length; ++i)
                        $root.covey.v1.Call.encode(message.calls[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PipelineRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PipelineRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.calls && message.calls.length))
                                message.calls = [];
                            message.calls.push($root.covey.v1.Call.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PipelineRequest;
        })();

        v1.Call = (function() {

            const Call = function (properties) {
                this.written = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Call.prototype.id = 0;
            Call.prototype.operation = "";
            Call.prototype.body = $util.newBuffer([]);
            Call.prototype.operationId = "";
            Call.prototype.timeoutMs = 0;
            Call.prototype.leaderOfPartition = null;
            Call.prototype.retry = false;
            Call.prototype.written = $util.emptyArray;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(Call.prototype, "_leaderOfPartition", {
                get: $util.oneOfGetter($oneOfFields = ["leaderOfPartition"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            Call.create = function(properties) {
                return new Call(properties);
            };

            Call.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.id != null && $Object.hasOwnProperty.call(message, "id") && (typeof message.id === "object" ? message.id.low || message.id.high : message.id !== 0))
                    writer.uint32(8).uint64(message.id);
                if (message.operation != null && $Object.hasOwnProperty.call(message, "operation") && message.operation !== "")
                    writer.uint32(18).string(message.operation);
                if (message.body != null && $Object.hasOwnProperty.call(message, "body") && message.body.length)
                    writer.uint32(26).bytes(message.body);
                if (message.operationId != null && $Object.hasOwnProperty.call(message, "operationId") && message.operationId !== "")
                    writer.uint32(34).string(message.operationId);
                if (message.timeoutMs != null && $Object.hasOwnProperty.call(message, "timeoutMs") && message.timeoutMs !== 0)
                    writer.uint32(40).uint32(message.timeoutMs);
                if (message.leaderOfPartition != null && $Object.hasOwnProperty.call(message, "leaderOfPartition"))
                    writer.uint32(48).uint32(message.leaderOfPartition);
                if (message.retry != null && $Object.hasOwnProperty.call(message, "retry") && message.retry !== false)
                    writer.uint32(56).bool(message.retry);
                if (message.written != null && message.written.length)
                    for (let i = 0; i < message.written.length; ++i)
                        $root.covey.v1.Written.encode(message.written[i], writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Call.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Call();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.id = value;
                            else
                                delete message.id;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.operation = value;
                            else
                                delete message.operation;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.bytes()).length)
                                message.body = value;
                            else
                                delete message.body;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.operationId = value;
                            else
                                delete message.operationId;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.uint32())
                                message.timeoutMs = value;
                            else
                                delete message.timeoutMs;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            message.leaderOfPartition = reader.uint32();
                            message._leaderOfPartition = "leaderOfPartition";
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.retry = value;
                            else
                                delete message.retry;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            if (!(message.written && message.written.length))
                                message.written = [];
                            message.written.push($root.covey.v1.Written.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Call;
        })();

        v1.Written = (function() {

            const Written = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Written.prototype.partition = 0;
            Written.prototype.index = 0;

            Written.create = function(properties) {
                return new Written(properties);
            };

            Written.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.partition != null && $Object.hasOwnProperty.call(message, "partition") && message.partition !== 0)
                    writer.uint32(8).uint32(message.partition);
                if (message.index != null && $Object.hasOwnProperty.call(message, "index") && (typeof message.index === "object" ? message.index.low || message.index.high : message.index !== 0))
                    writer.uint32(16).uint64(message.index);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Written.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Written();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.uint32())
                                message.partition = value;
                            else
                                delete message.partition;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.index = value;
                            else
                                delete message.index;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Written;
        })();

        v1.PipelineResponse = (function() {

            const PipelineResponse = function (properties) {
                this.replies = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            PipelineResponse.prototype.replies = $util.emptyArray;
            PipelineResponse.prototype.topologyEpoch = 0;

            PipelineResponse.create = function(properties) {
                return new PipelineResponse(properties);
            };

            PipelineResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.replies != null && message.replies.length)
                    for (let i = 0; i < message.replies.length; ++i)
                        $root.covey.v1.Reply.encode(message.replies[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.topologyEpoch != null && $Object.hasOwnProperty.call(message, "topologyEpoch") && (typeof message.topologyEpoch === "object" ? message.topologyEpoch.low || message.topologyEpoch.high : message.topologyEpoch !== 0))
                    writer.uint32(16).uint64(message.topologyEpoch);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            PipelineResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.PipelineResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.replies && message.replies.length))
                                message.replies = [];
                            message.replies.push($root.covey.v1.Reply.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.topologyEpoch = value;
                            else
                                delete message.topologyEpoch;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return PipelineResponse;
        })();

        v1.Reply = (function() {

            const Reply = function (properties) {
                this.written = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Reply.prototype.id = 0;
            Reply.prototype.body = null;
            Reply.prototype.error = null;
            Reply.prototype.leaderNodeId = "";
            Reply.prototype.written = $util.emptyArray;

            let $oneOfFields;

            $Object.defineProperty(Reply.prototype, "result", {
                get: $util.oneOfGetter($oneOfFields = ["body", "error"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            Reply.create = function(properties) {
                return new Reply(properties);
            };

            Reply.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.id != null && $Object.hasOwnProperty.call(message, "id") && (typeof message.id === "object" ? message.id.low || message.id.high : message.id !== 0))
                    writer.uint32(8).uint64(message.id);
                if (message.body != null && $Object.hasOwnProperty.call(message, "body"))
                    writer.uint32(18).bytes(message.body);
                if (message.error != null && $Object.hasOwnProperty.call(message, "error"))
                    $root.covey.v1.Error.encode(message.error, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.leaderNodeId != null && $Object.hasOwnProperty.call(message, "leaderNodeId") && message.leaderNodeId !== "")
                    writer.uint32(34).string(message.leaderNodeId);
                if (message.written != null && message.written.length)
                    for (let i = 0; i < message.written.length; ++i)
                        $root.covey.v1.Written.encode(message.written[i], writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Reply.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Reply();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.uint64()) === "object" ? value.low || value.high : value !== 0)
                                message.id = value;
                            else
                                delete message.id;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.body = reader.bytes();
                            message.result = "body";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.error = $root.covey.v1.Error.decode(reader, reader.size(), $undefined, _depth + 1, message.error);
                            message.result = "error";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.leaderNodeId = value;
                            else
                                delete message.leaderNodeId;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if (!(message.written && message.written.length))
                                message.written = [];
                            message.written.push($root.covey.v1.Written.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Reply;
        })();

        v1.Error = (function() {

            const Error = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Error.prototype.code = "";
            Error.prototype.message = "";
            Error.prototype.outcome = 0;
            Error.prototype.details = $util.newBuffer([]);
            Error.prototype.truncated = false;

            Error.create = function(properties) {
                return new Error(properties);
            };

            Error.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.code != null && $Object.hasOwnProperty.call(message, "code") && message.code !== "")
                    writer.uint32(10).string(message.code);
                if (message.message != null && $Object.hasOwnProperty.call(message, "message") && message.message !== "")
                    writer.uint32(18).string(message.message);
                if (message.outcome != null && $Object.hasOwnProperty.call(message, "outcome") && message.outcome !== 0)
                    writer.uint32(24).int32(message.outcome);
                if (message.details != null && $Object.hasOwnProperty.call(message, "details") && message.details.length)
                    writer.uint32(34).bytes(message.details);
                if (message.truncated != null && $Object.hasOwnProperty.call(message, "truncated") && message.truncated !== false)
                    writer.uint32(40).bool(message.truncated);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Error.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Error();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.code = value;
                            else
                                delete message.code;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.message = value;
                            else
                                delete message.message;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.outcome = value;
                            else
                                delete message.outcome;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.bytes()).length)
                                message.details = value;
                            else
                                delete message.details;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.truncated = value;
                            else
                                delete message.truncated;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Error;
        })();

        v1.Outcome = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "OUTCOME_UNSPECIFIED"] = 0;
            values[valuesById[1] = "OUTCOME_NONE"] = 1;
            values[valuesById[2] = "OUTCOME_UNKNOWN"] = 2;
            return values;
        })();

        v1.ListStreamsRequest = (function() {

            const ListStreamsRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListStreamsRequest.prototype.tableName = null;
            ListStreamsRequest.prototype.limit = null;
            ListStreamsRequest.prototype.exclusiveStartStreamArn = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListStreamsRequest.prototype, "_tableName", {
                get: $util.oneOfGetter($oneOfFields = ["tableName"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListStreamsRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListStreamsRequest.prototype, "_exclusiveStartStreamArn", {
                get: $util.oneOfGetter($oneOfFields = ["exclusiveStartStreamArn"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListStreamsRequest.create = function(properties) {
                return new ListStreamsRequest(properties);
            };

            ListStreamsRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName"))
                    writer.uint32(10).string(message.tableName);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(16).int32(message.limit);
                if (message.exclusiveStartStreamArn != null && $Object.hasOwnProperty.call(message, "exclusiveStartStreamArn"))
                    writer.uint32(26).string(message.exclusiveStartStreamArn);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListStreamsRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListStreamsRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.tableName = reader.stringVerify();
                            message._tableName = "tableName";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.exclusiveStartStreamArn = reader.stringVerify();
                            message._exclusiveStartStreamArn = "exclusiveStartStreamArn";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListStreamsRequest;
        })();

        v1.Stream = (function() {

            const Stream = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Stream.prototype.streamArn = "";
            Stream.prototype.tableName = "";
            Stream.prototype.streamLabel = "";

            Stream.create = function(properties) {
                return new Stream(properties);
            };

            Stream.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamArn != null && $Object.hasOwnProperty.call(message, "streamArn") && message.streamArn !== "")
                    writer.uint32(10).string(message.streamArn);
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(18).string(message.tableName);
                if (message.streamLabel != null && $Object.hasOwnProperty.call(message, "streamLabel") && message.streamLabel !== "")
                    writer.uint32(26).string(message.streamLabel);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Stream.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Stream();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamArn = value;
                            else
                                delete message.streamArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamLabel = value;
                            else
                                delete message.streamLabel;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Stream;
        })();

        v1.ListStreamsResponse = (function() {

            const ListStreamsResponse = function (properties) {
                this.streams = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ListStreamsResponse.prototype.streams = $util.emptyArray;
            ListStreamsResponse.prototype.lastEvaluatedStreamArn = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ListStreamsResponse.prototype, "_lastEvaluatedStreamArn", {
                get: $util.oneOfGetter($oneOfFields = ["lastEvaluatedStreamArn"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ListStreamsResponse.create = function(properties) {
                return new ListStreamsResponse(properties);
            };

            ListStreamsResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streams != null && message.streams.length)
                    for (let i = 0; i < message.streams.length; ++i)
                        $root.covey.v1.Stream.encode(message.streams[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.lastEvaluatedStreamArn != null && $Object.hasOwnProperty.call(message, "lastEvaluatedStreamArn"))
                    writer.uint32(18).string(message.lastEvaluatedStreamArn);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ListStreamsResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ListStreamsResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.streams && message.streams.length))
                                message.streams = [];
                            message.streams.push($root.covey.v1.Stream.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedStreamArn = reader.stringVerify();
                            message._lastEvaluatedStreamArn = "lastEvaluatedStreamArn";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ListStreamsResponse;
        })();

        v1.ShardFilterType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "SHARD_FILTER_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "SHARD_FILTER_TYPE_CHILD_SHARDS"] = 1;
            return values;
        })();

        v1.ShardFilter = (function() {

            const ShardFilter = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ShardFilter.prototype.type = 0;
            ShardFilter.prototype.shardId = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(ShardFilter.prototype, "_shardId", {
                get: $util.oneOfGetter($oneOfFields = ["shardId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            ShardFilter.create = function(properties) {
                return new ShardFilter(properties);
            };

            ShardFilter.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.type != null && $Object.hasOwnProperty.call(message, "type") && message.type !== 0)
                    writer.uint32(8).int32(message.type);
                if (message.shardId != null && $Object.hasOwnProperty.call(message, "shardId"))
                    writer.uint32(18).string(message.shardId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ShardFilter.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ShardFilter();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.type = value;
                            else
                                delete message.type;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.shardId = reader.stringVerify();
                            message._shardId = "shardId";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ShardFilter;
        })();

        v1.DescribeStreamRequest = (function() {

            const DescribeStreamRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeStreamRequest.prototype.streamArn = "";
            DescribeStreamRequest.prototype.limit = null;
            DescribeStreamRequest.prototype.exclusiveStartShardId = null;
            DescribeStreamRequest.prototype.shardFilter = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(DescribeStreamRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(DescribeStreamRequest.prototype, "_exclusiveStartShardId", {
                get: $util.oneOfGetter($oneOfFields = ["exclusiveStartShardId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            DescribeStreamRequest.create = function(properties) {
                return new DescribeStreamRequest(properties);
            };

            DescribeStreamRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamArn != null && $Object.hasOwnProperty.call(message, "streamArn") && message.streamArn !== "")
                    writer.uint32(10).string(message.streamArn);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(16).int32(message.limit);
                if (message.exclusiveStartShardId != null && $Object.hasOwnProperty.call(message, "exclusiveStartShardId"))
                    writer.uint32(26).string(message.exclusiveStartShardId);
                if (message.shardFilter != null && $Object.hasOwnProperty.call(message, "shardFilter"))
                    $root.covey.v1.ShardFilter.encode(message.shardFilter, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeStreamRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeStreamRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamArn = value;
                            else
                                delete message.streamArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.exclusiveStartShardId = reader.stringVerify();
                            message._exclusiveStartShardId = "exclusiveStartShardId";
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.shardFilter = $root.covey.v1.ShardFilter.decode(reader, reader.size(), $undefined, _depth + 1, message.shardFilter);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeStreamRequest;
        })();

        v1.StreamStatus = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "STREAM_STATUS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "STREAM_STATUS_ENABLING"] = 1;
            values[valuesById[2] = "STREAM_STATUS_ENABLED"] = 2;
            values[valuesById[3] = "STREAM_STATUS_DISABLING"] = 3;
            values[valuesById[4] = "STREAM_STATUS_DISABLED"] = 4;
            return values;
        })();

        v1.SequenceNumberRange = (function() {

            const SequenceNumberRange = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            SequenceNumberRange.prototype.startingSequenceNumber = "";
            SequenceNumberRange.prototype.endingSequenceNumber = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(SequenceNumberRange.prototype, "_endingSequenceNumber", {
                get: $util.oneOfGetter($oneOfFields = ["endingSequenceNumber"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            SequenceNumberRange.create = function(properties) {
                return new SequenceNumberRange(properties);
            };

            SequenceNumberRange.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.startingSequenceNumber != null && $Object.hasOwnProperty.call(message, "startingSequenceNumber") && message.startingSequenceNumber !== "")
                    writer.uint32(10).string(message.startingSequenceNumber);
                if (message.endingSequenceNumber != null && $Object.hasOwnProperty.call(message, "endingSequenceNumber"))
                    writer.uint32(18).string(message.endingSequenceNumber);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            SequenceNumberRange.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.SequenceNumberRange();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.startingSequenceNumber = value;
                            else
                                delete message.startingSequenceNumber;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.endingSequenceNumber = reader.stringVerify();
                            message._endingSequenceNumber = "endingSequenceNumber";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return SequenceNumberRange;
        })();

        v1.Shard = (function() {

            const Shard = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Shard.prototype.shardId = "";
            Shard.prototype.sequenceNumberRange = null;

            Shard.create = function(properties) {
                return new Shard(properties);
            };

            Shard.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.shardId != null && $Object.hasOwnProperty.call(message, "shardId") && message.shardId !== "")
                    writer.uint32(10).string(message.shardId);
                if (message.sequenceNumberRange != null && $Object.hasOwnProperty.call(message, "sequenceNumberRange"))
                    $root.covey.v1.SequenceNumberRange.encode(message.sequenceNumberRange, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Shard.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Shard();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardId = value;
                            else
                                delete message.shardId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.sequenceNumberRange = $root.covey.v1.SequenceNumberRange.decode(reader, reader.size(), $undefined, _depth + 1, message.sequenceNumberRange);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Shard;
        })();

        v1.StreamDescription = (function() {

            const StreamDescription = function (properties) {
                this.keySchema = [];
                this.shards = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            StreamDescription.prototype.streamArn = "";
            StreamDescription.prototype.streamLabel = "";
            StreamDescription.prototype.streamStatus = 0;
            StreamDescription.prototype.streamViewType = 0;
            StreamDescription.prototype.creationRequestDateTime = null;
            StreamDescription.prototype.tableName = "";
            StreamDescription.prototype.keySchema = $util.emptyArray;
            StreamDescription.prototype.shards = $util.emptyArray;
            StreamDescription.prototype.lastEvaluatedShardId = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(StreamDescription.prototype, "_lastEvaluatedShardId", {
                get: $util.oneOfGetter($oneOfFields = ["lastEvaluatedShardId"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            StreamDescription.create = function(properties) {
                return new StreamDescription(properties);
            };

            StreamDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamArn != null && $Object.hasOwnProperty.call(message, "streamArn") && message.streamArn !== "")
                    writer.uint32(10).string(message.streamArn);
                if (message.streamLabel != null && $Object.hasOwnProperty.call(message, "streamLabel") && message.streamLabel !== "")
                    writer.uint32(18).string(message.streamLabel);
                if (message.streamStatus != null && $Object.hasOwnProperty.call(message, "streamStatus") && message.streamStatus !== 0)
                    writer.uint32(24).int32(message.streamStatus);
                if (message.streamViewType != null && $Object.hasOwnProperty.call(message, "streamViewType") && message.streamViewType !== 0)
                    writer.uint32(32).int32(message.streamViewType);
                if (message.creationRequestDateTime != null && $Object.hasOwnProperty.call(message, "creationRequestDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.creationRequestDateTime, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(50).string(message.tableName);
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(58).fork(), _depth + 1).ldelim();
                if (message.shards != null && message.shards.length)
                    for (let i = 0; i < message.shards.length; ++i)
                        $root.covey.v1.Shard.encode(message.shards[i], writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.lastEvaluatedShardId != null && $Object.hasOwnProperty.call(message, "lastEvaluatedShardId"))
                    writer.uint32(74).string(message.lastEvaluatedShardId);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            StreamDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.StreamDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamArn = value;
                            else
                                delete message.streamArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamLabel = value;
                            else
                                delete message.streamLabel;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.streamStatus = value;
                            else
                                delete message.streamStatus;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.streamViewType = value;
                            else
                                delete message.streamViewType;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.creationRequestDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.creationRequestDateTime);
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            if (!(message.shards && message.shards.length))
                                message.shards = [];
                            message.shards.push($root.covey.v1.Shard.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 9: {
                            if (wireType !== 2)
                                break;
                            message.lastEvaluatedShardId = reader.stringVerify();
                            message._lastEvaluatedShardId = "lastEvaluatedShardId";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return StreamDescription;
        })();

        v1.DescribeStreamResponse = (function() {

            const DescribeStreamResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            DescribeStreamResponse.prototype.streamDescription = null;

            DescribeStreamResponse.create = function(properties) {
                return new DescribeStreamResponse(properties);
            };

            DescribeStreamResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamDescription != null && $Object.hasOwnProperty.call(message, "streamDescription"))
                    $root.covey.v1.StreamDescription.encode(message.streamDescription, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            DescribeStreamResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.DescribeStreamResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.streamDescription = $root.covey.v1.StreamDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.streamDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return DescribeStreamResponse;
        })();

        v1.ShardIteratorType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "SHARD_ITERATOR_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "SHARD_ITERATOR_TYPE_TRIM_HORIZON"] = 1;
            values[valuesById[2] = "SHARD_ITERATOR_TYPE_LATEST"] = 2;
            values[valuesById[3] = "SHARD_ITERATOR_TYPE_AT_SEQUENCE_NUMBER"] = 3;
            values[valuesById[4] = "SHARD_ITERATOR_TYPE_AFTER_SEQUENCE_NUMBER"] = 4;
            values[valuesById[5] = "SHARD_ITERATOR_TYPE_AT_TIMESTAMP"] = 5;
            return values;
        })();

        v1.GetShardIteratorRequest = (function() {

            const GetShardIteratorRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetShardIteratorRequest.prototype.streamArn = "";
            GetShardIteratorRequest.prototype.shardId = "";
            GetShardIteratorRequest.prototype.shardIteratorType = 0;
            GetShardIteratorRequest.prototype.sequenceNumber = null;
            GetShardIteratorRequest.prototype.timestamp = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GetShardIteratorRequest.prototype, "_sequenceNumber", {
                get: $util.oneOfGetter($oneOfFields = ["sequenceNumber"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GetShardIteratorRequest.create = function(properties) {
                return new GetShardIteratorRequest(properties);
            };

            GetShardIteratorRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamArn != null && $Object.hasOwnProperty.call(message, "streamArn") && message.streamArn !== "")
                    writer.uint32(10).string(message.streamArn);
                if (message.shardId != null && $Object.hasOwnProperty.call(message, "shardId") && message.shardId !== "")
                    writer.uint32(18).string(message.shardId);
                if (message.shardIteratorType != null && $Object.hasOwnProperty.call(message, "shardIteratorType") && message.shardIteratorType !== 0)
                    writer.uint32(24).int32(message.shardIteratorType);
                if (message.sequenceNumber != null && $Object.hasOwnProperty.call(message, "sequenceNumber"))
                    writer.uint32(34).string(message.sequenceNumber);
                if (message.timestamp != null && $Object.hasOwnProperty.call(message, "timestamp"))
                    $root.google.protobuf.Timestamp.encode(message.timestamp, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetShardIteratorRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetShardIteratorRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamArn = value;
                            else
                                delete message.streamArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardId = value;
                            else
                                delete message.shardId;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.shardIteratorType = value;
                            else
                                delete message.shardIteratorType;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.sequenceNumber = reader.stringVerify();
                            message._sequenceNumber = "sequenceNumber";
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.timestamp = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.timestamp);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetShardIteratorRequest;
        })();

        v1.GetShardIteratorResponse = (function() {

            const GetShardIteratorResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetShardIteratorResponse.prototype.shardIterator = "";

            GetShardIteratorResponse.create = function(properties) {
                return new GetShardIteratorResponse(properties);
            };

            GetShardIteratorResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.shardIterator != null && $Object.hasOwnProperty.call(message, "shardIterator") && message.shardIterator !== "")
                    writer.uint32(10).string(message.shardIterator);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetShardIteratorResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetShardIteratorResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardIterator = value;
                            else
                                delete message.shardIterator;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetShardIteratorResponse;
        })();

        v1.GetRecordsRequest = (function() {

            const GetRecordsRequest = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetRecordsRequest.prototype.shardIterator = "";
            GetRecordsRequest.prototype.limit = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GetRecordsRequest.prototype, "_limit", {
                get: $util.oneOfGetter($oneOfFields = ["limit"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GetRecordsRequest.create = function(properties) {
                return new GetRecordsRequest(properties);
            };

            GetRecordsRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.shardIterator != null && $Object.hasOwnProperty.call(message, "shardIterator") && message.shardIterator !== "")
                    writer.uint32(10).string(message.shardIterator);
                if (message.limit != null && $Object.hasOwnProperty.call(message, "limit"))
                    writer.uint32(16).int32(message.limit);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetRecordsRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetRecordsRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardIterator = value;
                            else
                                delete message.shardIterator;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.limit = reader.int32();
                            message._limit = "limit";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetRecordsRequest;
        })();

        v1.EventName = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "EVENT_NAME_UNSPECIFIED"] = 0;
            values[valuesById[1] = "EVENT_NAME_INSERT"] = 1;
            values[valuesById[2] = "EVENT_NAME_MODIFY"] = 2;
            values[valuesById[3] = "EVENT_NAME_REMOVE"] = 3;
            return values;
        })();

        v1.Identity = (function() {

            const Identity = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Identity.prototype.principalId = "";
            Identity.prototype.type = "";

            Identity.create = function(properties) {
                return new Identity(properties);
            };

            Identity.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.principalId != null && $Object.hasOwnProperty.call(message, "principalId") && message.principalId !== "")
                    writer.uint32(10).string(message.principalId);
                if (message.type != null && $Object.hasOwnProperty.call(message, "type") && message.type !== "")
                    writer.uint32(18).string(message.type);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Identity.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Identity();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.principalId = value;
                            else
                                delete message.principalId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.type = value;
                            else
                                delete message.type;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Identity;
        })();

        v1.StreamRecord = (function() {

            const StreamRecord = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            StreamRecord.prototype.approximateCreationDateTime = null;
            StreamRecord.prototype.keys = null;
            StreamRecord.prototype.newImage = null;
            StreamRecord.prototype.oldImage = null;
            StreamRecord.prototype.sequenceNumber = "";
            StreamRecord.prototype.sizeBytes = 0;
            StreamRecord.prototype.streamViewType = 0;

            StreamRecord.create = function(properties) {
                return new StreamRecord(properties);
            };

            StreamRecord.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.approximateCreationDateTime != null && $Object.hasOwnProperty.call(message, "approximateCreationDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.approximateCreationDateTime, writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.keys != null && $Object.hasOwnProperty.call(message, "keys"))
                    $root.covey.v1.Item.encode(message.keys, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.newImage != null && $Object.hasOwnProperty.call(message, "newImage"))
                    $root.covey.v1.Item.encode(message.newImage, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.oldImage != null && $Object.hasOwnProperty.call(message, "oldImage"))
                    $root.covey.v1.Item.encode(message.oldImage, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.sequenceNumber != null && $Object.hasOwnProperty.call(message, "sequenceNumber") && message.sequenceNumber !== "")
                    writer.uint32(42).string(message.sequenceNumber);
                if (message.sizeBytes != null && $Object.hasOwnProperty.call(message, "sizeBytes") && (typeof message.sizeBytes === "object" ? message.sizeBytes.low || message.sizeBytes.high : message.sizeBytes !== 0))
                    writer.uint32(48).int64(message.sizeBytes);
                if (message.streamViewType != null && $Object.hasOwnProperty.call(message, "streamViewType") && message.streamViewType !== 0)
                    writer.uint32(56).int32(message.streamViewType);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            StreamRecord.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.StreamRecord();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            message.approximateCreationDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.approximateCreationDateTime);
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.keys = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.keys);
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.newImage = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.newImage);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.oldImage = $root.covey.v1.Item.decode(reader, reader.size(), $undefined, _depth + 1, message.oldImage);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.sequenceNumber = value;
                            else
                                delete message.sequenceNumber;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.sizeBytes = value;
                            else
                                delete message.sizeBytes;
                            continue;
                        }
                    case 7: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.streamViewType = value;
                            else
                                delete message.streamViewType;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return StreamRecord;
        })();

        v1.Record = (function() {

            const Record = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Record.prototype.eventId = "";
            Record.prototype.eventName = 0;
            Record.prototype.eventVersion = "";
            Record.prototype.eventSource = "";
            Record.prototype.awsRegion = "";
            Record.prototype.dynamodb = null;
            Record.prototype.userIdentity = null;

            Record.create = function(properties) {
                return new Record(properties);
            };

            Record.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.eventId != null && $Object.hasOwnProperty.call(message, "eventId") && message.eventId !== "")
                    writer.uint32(10).string(message.eventId);
                if (message.eventName != null && $Object.hasOwnProperty.call(message, "eventName") && message.eventName !== 0)
                    writer.uint32(16).int32(message.eventName);
                if (message.eventVersion != null && $Object.hasOwnProperty.call(message, "eventVersion") && message.eventVersion !== "")
                    writer.uint32(26).string(message.eventVersion);
                if (message.eventSource != null && $Object.hasOwnProperty.call(message, "eventSource") && message.eventSource !== "")
                    writer.uint32(34).string(message.eventSource);
                if (message.awsRegion != null && $Object.hasOwnProperty.call(message, "awsRegion") && message.awsRegion !== "")
                    writer.uint32(42).string(message.awsRegion);
                if (message.dynamodb != null && $Object.hasOwnProperty.call(message, "dynamodb"))
                    $root.covey.v1.StreamRecord.encode(message.dynamodb, writer.uint32(50).fork(), _depth + 1).ldelim();
                if (message.userIdentity != null && $Object.hasOwnProperty.call(message, "userIdentity"))
                    $root.covey.v1.Identity.encode(message.userIdentity, writer.uint32(58).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Record.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Record();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.eventId = value;
                            else
                                delete message.eventId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.eventName = value;
                            else
                                delete message.eventName;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.eventVersion = value;
                            else
                                delete message.eventVersion;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.eventSource = value;
                            else
                                delete message.eventSource;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.awsRegion = value;
                            else
                                delete message.awsRegion;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            message.dynamodb = $root.covey.v1.StreamRecord.decode(reader, reader.size(), $undefined, _depth + 1, message.dynamodb);
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            message.userIdentity = $root.covey.v1.Identity.decode(reader, reader.size(), $undefined, _depth + 1, message.userIdentity);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Record;
        })();

        v1.GetRecordsResponse = (function() {

            const GetRecordsResponse = function (properties) {
                this.records = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GetRecordsResponse.prototype.records = $util.emptyArray;
            GetRecordsResponse.prototype.nextShardIterator = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GetRecordsResponse.prototype, "_nextShardIterator", {
                get: $util.oneOfGetter($oneOfFields = ["nextShardIterator"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GetRecordsResponse.create = function(properties) {
                return new GetRecordsResponse(properties);
            };

            GetRecordsResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.records != null && message.records.length)
                    for (let i = 0; i < message.records.length; ++i)
                        $root.covey.v1.Record.encode(message.records[i], writer.uint32(10).fork(), _depth + 1).ldelim();
                if (message.nextShardIterator != null && $Object.hasOwnProperty.call(message, "nextShardIterator"))
                    writer.uint32(18).string(message.nextShardIterator);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GetRecordsResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GetRecordsResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if (!(message.records && message.records.length))
                                message.records = [];
                            message.records.push($root.covey.v1.Record.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.nextShardIterator = reader.stringVerify();
                            message._nextShardIterator = "nextShardIterator";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GetRecordsResponse;
        })();

        v1.ShardPosition = (function() {

            const ShardPosition = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ShardPosition.prototype.shardId = "";
            ShardPosition.prototype.position = "";

            ShardPosition.create = function(properties) {
                return new ShardPosition(properties);
            };

            ShardPosition.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.shardId != null && $Object.hasOwnProperty.call(message, "shardId") && message.shardId !== "")
                    writer.uint32(10).string(message.shardId);
                if (message.position != null && $Object.hasOwnProperty.call(message, "position") && message.position !== "")
                    writer.uint32(18).string(message.position);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ShardPosition.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ShardPosition();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardId = value;
                            else
                                delete message.shardId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.position = value;
                            else
                                delete message.position;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ShardPosition;
        })();

        v1.FollowStreamRequest = (function() {

            const FollowStreamRequest = function (properties) {
                this.positions = [];
                this.shardIds = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            FollowStreamRequest.prototype.streamArn = "";
            FollowStreamRequest.prototype.positions = $util.emptyArray;
            FollowStreamRequest.prototype.fromLatest = false;
            FollowStreamRequest.prototype.shardIds = $util.emptyArray;

            FollowStreamRequest.create = function(properties) {
                return new FollowStreamRequest(properties);
            };

            FollowStreamRequest.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamArn != null && $Object.hasOwnProperty.call(message, "streamArn") && message.streamArn !== "")
                    writer.uint32(10).string(message.streamArn);
                if (message.positions != null && message.positions.length)
                    for (let i = 0; i < message.positions.length; ++i)
                        $root.covey.v1.ShardPosition.encode(message.positions[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.fromLatest != null && $Object.hasOwnProperty.call(message, "fromLatest") && message.fromLatest !== false)
                    writer.uint32(24).bool(message.fromLatest);
                if (message.shardIds != null && message.shardIds.length)
                    for (let i = 0; i < message.shardIds.length; ++i)
                        writer.uint32(34).string(message.shardIds[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            FollowStreamRequest.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.FollowStreamRequest();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.streamArn = value;
                            else
                                delete message.streamArn;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.positions && message.positions.length))
                                message.positions = [];
                            message.positions.push($root.covey.v1.ShardPosition.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.fromLatest = value;
                            else
                                delete message.fromLatest;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if (!(message.shardIds && message.shardIds.length))
                                message.shardIds = [];
                            message.shardIds.push(reader.stringVerify());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return FollowStreamRequest;
        })();

        v1.FollowStreamResponse = (function() {

            const FollowStreamResponse = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            FollowStreamResponse.prototype.shardId = "";
            FollowStreamResponse.prototype.body = $util.newBuffer([]);
            FollowStreamResponse.prototype.position = "";
            FollowStreamResponse.prototype.isClosed = false;

            FollowStreamResponse.create = function(properties) {
                return new FollowStreamResponse(properties);
            };

            FollowStreamResponse.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.shardId != null && $Object.hasOwnProperty.call(message, "shardId") && message.shardId !== "")
                    writer.uint32(10).string(message.shardId);
                if (message.body != null && $Object.hasOwnProperty.call(message, "body") && message.body.length)
                    writer.uint32(18).bytes(message.body);
                if (message.position != null && $Object.hasOwnProperty.call(message, "position") && message.position !== "")
                    writer.uint32(26).string(message.position);
                if (message.isClosed != null && $Object.hasOwnProperty.call(message, "isClosed") && message.isClosed !== false)
                    writer.uint32(32).bool(message.isClosed);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            FollowStreamResponse.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.FollowStreamResponse();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.shardId = value;
                            else
                                delete message.shardId;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.bytes()).length)
                                message.body = value;
                            else
                                delete message.body;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.position = value;
                            else
                                delete message.position;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.bool())
                                message.isClosed = value;
                            else
                                delete message.isClosed;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return FollowStreamResponse;
        })();

        v1.ScalarType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "SCALAR_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "SCALAR_TYPE_S"] = 1;
            values[valuesById[2] = "SCALAR_TYPE_N"] = 2;
            values[valuesById[3] = "SCALAR_TYPE_B"] = 3;
            return values;
        })();

        v1.AttributeDefinition = (function() {

            const AttributeDefinition = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            AttributeDefinition.prototype.attributeName = "";
            AttributeDefinition.prototype.attributeType = 0;

            AttributeDefinition.create = function(properties) {
                return new AttributeDefinition(properties);
            };

            AttributeDefinition.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributeName != null && $Object.hasOwnProperty.call(message, "attributeName") && message.attributeName !== "")
                    writer.uint32(10).string(message.attributeName);
                if (message.attributeType != null && $Object.hasOwnProperty.call(message, "attributeType") && message.attributeType !== 0)
                    writer.uint32(16).int32(message.attributeType);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            AttributeDefinition.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.AttributeDefinition();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.attributeName = value;
                            else
                                delete message.attributeName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.attributeType = value;
                            else
                                delete message.attributeType;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return AttributeDefinition;
        })();

        v1.KeyType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "KEY_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "KEY_TYPE_HASH"] = 1;
            values[valuesById[2] = "KEY_TYPE_RANGE"] = 2;
            return values;
        })();

        v1.KeySchemaElement = (function() {

            const KeySchemaElement = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            KeySchemaElement.prototype.attributeName = "";
            KeySchemaElement.prototype.keyType = 0;

            KeySchemaElement.create = function(properties) {
                return new KeySchemaElement(properties);
            };

            KeySchemaElement.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.attributeName != null && $Object.hasOwnProperty.call(message, "attributeName") && message.attributeName !== "")
                    writer.uint32(10).string(message.attributeName);
                if (message.keyType != null && $Object.hasOwnProperty.call(message, "keyType") && message.keyType !== 0)
                    writer.uint32(16).int32(message.keyType);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            KeySchemaElement.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.KeySchemaElement();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.attributeName = value;
                            else
                                delete message.attributeName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.keyType = value;
                            else
                                delete message.keyType;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return KeySchemaElement;
        })();

        v1.ProjectionType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "PROJECTION_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "PROJECTION_TYPE_ALL"] = 1;
            values[valuesById[2] = "PROJECTION_TYPE_KEYS_ONLY"] = 2;
            values[valuesById[3] = "PROJECTION_TYPE_INCLUDE"] = 3;
            return values;
        })();

        v1.Projection = (function() {

            const Projection = function (properties) {
                this.nonKeyAttributes = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Projection.prototype.projectionType = 0;
            Projection.prototype.nonKeyAttributes = $util.emptyArray;

            Projection.create = function(properties) {
                return new Projection(properties);
            };

            Projection.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.projectionType != null && $Object.hasOwnProperty.call(message, "projectionType") && message.projectionType !== 0)
                    writer.uint32(8).int32(message.projectionType);
                if (message.nonKeyAttributes != null && message.nonKeyAttributes.length)
                    for (let i = 0; i < message.nonKeyAttributes.length; ++i)
                        writer.uint32(18).string(message.nonKeyAttributes[i]);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Projection.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Projection();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.projectionType = value;
                            else
                                delete message.projectionType;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.nonKeyAttributes && message.nonKeyAttributes.length))
                                message.nonKeyAttributes = [];
                            message.nonKeyAttributes.push(reader.stringVerify());
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Projection;
        })();

        v1.ProvisionedThroughput = (function() {

            const ProvisionedThroughput = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ProvisionedThroughput.prototype.readCapacityUnits = 0;
            ProvisionedThroughput.prototype.writeCapacityUnits = 0;

            ProvisionedThroughput.create = function(properties) {
                return new ProvisionedThroughput(properties);
            };

            ProvisionedThroughput.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.readCapacityUnits != null && $Object.hasOwnProperty.call(message, "readCapacityUnits") && (typeof message.readCapacityUnits === "object" ? message.readCapacityUnits.low || message.readCapacityUnits.high : message.readCapacityUnits !== 0))
                    writer.uint32(8).int64(message.readCapacityUnits);
                if (message.writeCapacityUnits != null && $Object.hasOwnProperty.call(message, "writeCapacityUnits") && (typeof message.writeCapacityUnits === "object" ? message.writeCapacityUnits.low || message.writeCapacityUnits.high : message.writeCapacityUnits !== 0))
                    writer.uint32(16).int64(message.writeCapacityUnits);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ProvisionedThroughput.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ProvisionedThroughput();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.readCapacityUnits = value;
                            else
                                delete message.readCapacityUnits;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.writeCapacityUnits = value;
                            else
                                delete message.writeCapacityUnits;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ProvisionedThroughput;
        })();

        v1.BillingMode = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "BILLING_MODE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "BILLING_MODE_PROVISIONED"] = 1;
            values[valuesById[2] = "BILLING_MODE_PAY_PER_REQUEST"] = 2;
            return values;
        })();

        v1.TableClass = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "TABLE_CLASS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "TABLE_CLASS_STANDARD"] = 1;
            values[valuesById[2] = "TABLE_CLASS_STANDARD_INFREQUENT_ACCESS"] = 2;
            return values;
        })();

        v1.OnDemandThroughput = (function() {

            const OnDemandThroughput = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            OnDemandThroughput.prototype.maxReadRequestUnits = null;
            OnDemandThroughput.prototype.maxWriteRequestUnits = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(OnDemandThroughput.prototype, "_maxReadRequestUnits", {
                get: $util.oneOfGetter($oneOfFields = ["maxReadRequestUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(OnDemandThroughput.prototype, "_maxWriteRequestUnits", {
                get: $util.oneOfGetter($oneOfFields = ["maxWriteRequestUnits"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            OnDemandThroughput.create = function(properties) {
                return new OnDemandThroughput(properties);
            };

            OnDemandThroughput.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.maxReadRequestUnits != null && $Object.hasOwnProperty.call(message, "maxReadRequestUnits"))
                    writer.uint32(8).int64(message.maxReadRequestUnits);
                if (message.maxWriteRequestUnits != null && $Object.hasOwnProperty.call(message, "maxWriteRequestUnits"))
                    writer.uint32(16).int64(message.maxWriteRequestUnits);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            OnDemandThroughput.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.OnDemandThroughput();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            message.maxReadRequestUnits = reader.int64();
                            message._maxReadRequestUnits = "maxReadRequestUnits";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.maxWriteRequestUnits = reader.int64();
                            message._maxWriteRequestUnits = "maxWriteRequestUnits";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return OnDemandThroughput;
        })();

        v1.WarmThroughputSpecification = (function() {

            const WarmThroughputSpecification = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            WarmThroughputSpecification.prototype.readUnitsPerSecond = null;
            WarmThroughputSpecification.prototype.writeUnitsPerSecond = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(WarmThroughputSpecification.prototype, "_readUnitsPerSecond", {
                get: $util.oneOfGetter($oneOfFields = ["readUnitsPerSecond"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(WarmThroughputSpecification.prototype, "_writeUnitsPerSecond", {
                get: $util.oneOfGetter($oneOfFields = ["writeUnitsPerSecond"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            WarmThroughputSpecification.create = function(properties) {
                return new WarmThroughputSpecification(properties);
            };

            WarmThroughputSpecification.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.readUnitsPerSecond != null && $Object.hasOwnProperty.call(message, "readUnitsPerSecond"))
                    writer.uint32(8).int64(message.readUnitsPerSecond);
                if (message.writeUnitsPerSecond != null && $Object.hasOwnProperty.call(message, "writeUnitsPerSecond"))
                    writer.uint32(16).int64(message.writeUnitsPerSecond);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            WarmThroughputSpecification.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.WarmThroughputSpecification();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            message.readUnitsPerSecond = reader.int64();
                            message._readUnitsPerSecond = "readUnitsPerSecond";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            message.writeUnitsPerSecond = reader.int64();
                            message._writeUnitsPerSecond = "writeUnitsPerSecond";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return WarmThroughputSpecification;
        })();

        v1.LocalSecondaryIndex = (function() {

            const LocalSecondaryIndex = function (properties) {
                this.keySchema = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            LocalSecondaryIndex.prototype.indexName = "";
            LocalSecondaryIndex.prototype.keySchema = $util.emptyArray;
            LocalSecondaryIndex.prototype.projection = null;

            LocalSecondaryIndex.create = function(properties) {
                return new LocalSecondaryIndex(properties);
            };

            LocalSecondaryIndex.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.projection != null && $Object.hasOwnProperty.call(message, "projection"))
                    $root.covey.v1.Projection.encode(message.projection, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            LocalSecondaryIndex.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.LocalSecondaryIndex();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projection = $root.covey.v1.Projection.decode(reader, reader.size(), $undefined, _depth + 1, message.projection);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return LocalSecondaryIndex;
        })();

        v1.GlobalSecondaryIndex = (function() {

            const GlobalSecondaryIndex = function (properties) {
                this.keySchema = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GlobalSecondaryIndex.prototype.indexName = "";
            GlobalSecondaryIndex.prototype.keySchema = $util.emptyArray;
            GlobalSecondaryIndex.prototype.projection = null;
            GlobalSecondaryIndex.prototype.provisionedThroughput = null;
            GlobalSecondaryIndex.prototype.onDemandThroughput = null;
            GlobalSecondaryIndex.prototype.warmThroughput = null;

            GlobalSecondaryIndex.create = function(properties) {
                return new GlobalSecondaryIndex(properties);
            };

            GlobalSecondaryIndex.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.projection != null && $Object.hasOwnProperty.call(message, "projection"))
                    $root.covey.v1.Projection.encode(message.projection, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughput.encode(message.provisionedThroughput, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.onDemandThroughput != null && $Object.hasOwnProperty.call(message, "onDemandThroughput"))
                    $root.covey.v1.OnDemandThroughput.encode(message.onDemandThroughput, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughputSpecification.encode(message.warmThroughput, writer.uint32(50).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GlobalSecondaryIndex.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GlobalSecondaryIndex();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projection = $root.covey.v1.Projection.decode(reader, reader.size(), $undefined, _depth + 1, message.projection);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.onDemandThroughput = $root.covey.v1.OnDemandThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.onDemandThroughput);
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughputSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GlobalSecondaryIndex;
        })();

        v1.StreamViewType = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "STREAM_VIEW_TYPE_UNSPECIFIED"] = 0;
            values[valuesById[1] = "STREAM_VIEW_TYPE_KEYS_ONLY"] = 1;
            values[valuesById[2] = "STREAM_VIEW_TYPE_NEW_IMAGE"] = 2;
            values[valuesById[3] = "STREAM_VIEW_TYPE_OLD_IMAGE"] = 3;
            values[valuesById[4] = "STREAM_VIEW_TYPE_NEW_AND_OLD_IMAGES"] = 4;
            return values;
        })();

        v1.StreamSpecification = (function() {

            const StreamSpecification = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            StreamSpecification.prototype.streamEnabled = null;
            StreamSpecification.prototype.streamViewType = 0;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(StreamSpecification.prototype, "_streamEnabled", {
                get: $util.oneOfGetter($oneOfFields = ["streamEnabled"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            StreamSpecification.create = function(properties) {
                return new StreamSpecification(properties);
            };

            StreamSpecification.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.streamEnabled != null && $Object.hasOwnProperty.call(message, "streamEnabled"))
                    writer.uint32(8).bool(message.streamEnabled);
                if (message.streamViewType != null && $Object.hasOwnProperty.call(message, "streamViewType") && message.streamViewType !== 0)
                    writer.uint32(16).int32(message.streamViewType);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            StreamSpecification.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.StreamSpecification();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            message.streamEnabled = reader.bool();
                            message._streamEnabled = "streamEnabled";
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.streamViewType = value;
                            else
                                delete message.streamViewType;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return StreamSpecification;
        })();

        v1.Tag = (function() {

            const Tag = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Tag.prototype.key = "";
            Tag.prototype.value = "";

            Tag.create = function(properties) {
                return new Tag(properties);
            };

            Tag.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.key != null && $Object.hasOwnProperty.call(message, "key") && message.key !== "")
                    writer.uint32(10).string(message.key);
                if (message.value != null && $Object.hasOwnProperty.call(message, "value") && message.value !== "")
                    writer.uint32(18).string(message.value);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Tag.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.Tag();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.key = value;
                            else
                                delete message.key;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.value = value;
                            else
                                delete message.value;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Tag;
        })();

        v1.TableStatus = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "TABLE_STATUS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "TABLE_STATUS_CREATING"] = 1;
            values[valuesById[2] = "TABLE_STATUS_ACTIVE"] = 2;
            values[valuesById[3] = "TABLE_STATUS_UPDATING"] = 3;
            values[valuesById[4] = "TABLE_STATUS_DELETING"] = 4;
            return values;
        })();

        v1.IndexStatus = (function() {
            const valuesById = $Object.create(null), values = $Object.create(valuesById);
            values[valuesById[0] = "INDEX_STATUS_UNSPECIFIED"] = 0;
            values[valuesById[1] = "INDEX_STATUS_CREATING"] = 1;
            values[valuesById[2] = "INDEX_STATUS_ACTIVE"] = 2;
            values[valuesById[3] = "INDEX_STATUS_UPDATING"] = 3;
            values[valuesById[4] = "INDEX_STATUS_DELETING"] = 4;
            return values;
        })();

        v1.LocalSecondaryIndexDescription = (function() {

            const LocalSecondaryIndexDescription = function (properties) {
                this.keySchema = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            LocalSecondaryIndexDescription.prototype.indexName = "";
            LocalSecondaryIndexDescription.prototype.keySchema = $util.emptyArray;
            LocalSecondaryIndexDescription.prototype.projection = null;
            LocalSecondaryIndexDescription.prototype.indexArn = "";
            LocalSecondaryIndexDescription.prototype.indexSizeBytes = 0;
            LocalSecondaryIndexDescription.prototype.itemCount = 0;

            LocalSecondaryIndexDescription.create = function(properties) {
                return new LocalSecondaryIndexDescription(properties);
            };

            LocalSecondaryIndexDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.projection != null && $Object.hasOwnProperty.call(message, "projection"))
                    $root.covey.v1.Projection.encode(message.projection, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.indexArn != null && $Object.hasOwnProperty.call(message, "indexArn") && message.indexArn !== "")
                    writer.uint32(34).string(message.indexArn);
                if (message.indexSizeBytes != null && $Object.hasOwnProperty.call(message, "indexSizeBytes") && (typeof message.indexSizeBytes === "object" ? message.indexSizeBytes.low || message.indexSizeBytes.high : message.indexSizeBytes !== 0))
                    writer.uint32(40).int64(message.indexSizeBytes);
                if (message.itemCount != null && $Object.hasOwnProperty.call(message, "itemCount") && (typeof message.itemCount === "object" ? message.itemCount.low || message.itemCount.high : message.itemCount !== 0))
                    writer.uint32(48).int64(message.itemCount);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            LocalSecondaryIndexDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.LocalSecondaryIndexDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projection = $root.covey.v1.Projection.decode(reader, reader.size(), $undefined, _depth + 1, message.projection);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexArn = value;
                            else
                                delete message.indexArn;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.indexSizeBytes = value;
                            else
                                delete message.indexSizeBytes;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.itemCount = value;
                            else
                                delete message.itemCount;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return LocalSecondaryIndexDescription;
        })();

        v1.GlobalSecondaryIndexDescription = (function() {

            const GlobalSecondaryIndexDescription = function (properties) {
                this.keySchema = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            GlobalSecondaryIndexDescription.prototype.indexName = "";
            GlobalSecondaryIndexDescription.prototype.keySchema = $util.emptyArray;
            GlobalSecondaryIndexDescription.prototype.projection = null;
            GlobalSecondaryIndexDescription.prototype.provisionedThroughput = null;
            GlobalSecondaryIndexDescription.prototype.indexStatus = 0;
            GlobalSecondaryIndexDescription.prototype.backfilling = null;
            GlobalSecondaryIndexDescription.prototype.indexArn = "";
            GlobalSecondaryIndexDescription.prototype.indexSizeBytes = 0;
            GlobalSecondaryIndexDescription.prototype.itemCount = 0;
            GlobalSecondaryIndexDescription.prototype.onDemandThroughput = null;
            GlobalSecondaryIndexDescription.prototype.warmThroughput = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(GlobalSecondaryIndexDescription.prototype, "_backfilling", {
                get: $util.oneOfGetter($oneOfFields = ["backfilling"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            GlobalSecondaryIndexDescription.create = function(properties) {
                return new GlobalSecondaryIndexDescription(properties);
            };

            GlobalSecondaryIndexDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.indexName != null && $Object.hasOwnProperty.call(message, "indexName") && message.indexName !== "")
                    writer.uint32(10).string(message.indexName);
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.projection != null && $Object.hasOwnProperty.call(message, "projection"))
                    $root.covey.v1.Projection.encode(message.projection, writer.uint32(26).fork(), _depth + 1).ldelim();
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughputDescription.encode(message.provisionedThroughput, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.indexStatus != null && $Object.hasOwnProperty.call(message, "indexStatus") && message.indexStatus !== 0)
                    writer.uint32(40).int32(message.indexStatus);
                if (message.backfilling != null && $Object.hasOwnProperty.call(message, "backfilling"))
                    writer.uint32(48).bool(message.backfilling);
                if (message.indexArn != null && $Object.hasOwnProperty.call(message, "indexArn") && message.indexArn !== "")
                    writer.uint32(58).string(message.indexArn);
                if (message.indexSizeBytes != null && $Object.hasOwnProperty.call(message, "indexSizeBytes") && (typeof message.indexSizeBytes === "object" ? message.indexSizeBytes.low || message.indexSizeBytes.high : message.indexSizeBytes !== 0))
                    writer.uint32(64).int64(message.indexSizeBytes);
                if (message.itemCount != null && $Object.hasOwnProperty.call(message, "itemCount") && (typeof message.itemCount === "object" ? message.itemCount.low || message.itemCount.high : message.itemCount !== 0))
                    writer.uint32(72).int64(message.itemCount);
                if (message.onDemandThroughput != null && $Object.hasOwnProperty.call(message, "onDemandThroughput"))
                    $root.covey.v1.OnDemandThroughput.encode(message.onDemandThroughput, writer.uint32(82).fork(), _depth + 1).ldelim();
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughput.encode(message.warmThroughput, writer.uint32(90).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            GlobalSecondaryIndexDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.GlobalSecondaryIndexDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexName = value;
                            else
                                delete message.indexName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.projection = $root.covey.v1.Projection.decode(reader, reader.size(), $undefined, _depth + 1, message.projection);
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughputDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.indexStatus = value;
                            else
                                delete message.indexStatus;
                            continue;
                        }
                    case 6: {
                            if (wireType !== 0)
                                break;
                            message.backfilling = reader.bool();
                            message._backfilling = "backfilling";
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.indexArn = value;
                            else
                                delete message.indexArn;
                            continue;
                        }
                    case 8: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.indexSizeBytes = value;
                            else
                                delete message.indexSizeBytes;
                            continue;
                        }
                    case 9: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.itemCount = value;
                            else
                                delete message.itemCount;
                            continue;
                        }
                    case 10: {
                            if (wireType !== 2)
                                break;
                            message.onDemandThroughput = $root.covey.v1.OnDemandThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.onDemandThroughput);
                            continue;
                        }
                    case 11: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return GlobalSecondaryIndexDescription;
        })();

        v1.ProvisionedThroughputDescription = (function() {

            const ProvisionedThroughputDescription = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            ProvisionedThroughputDescription.prototype.readCapacityUnits = 0;
            ProvisionedThroughputDescription.prototype.writeCapacityUnits = 0;
            ProvisionedThroughputDescription.prototype.numberOfDecreasesToday = 0;
            ProvisionedThroughputDescription.prototype.lastIncreaseDateTime = null;
            ProvisionedThroughputDescription.prototype.lastDecreaseDateTime = null;

            ProvisionedThroughputDescription.create = function(properties) {
                return new ProvisionedThroughputDescription(properties);
            };

            ProvisionedThroughputDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.readCapacityUnits != null && $Object.hasOwnProperty.call(message, "readCapacityUnits") && (typeof message.readCapacityUnits === "object" ? message.readCapacityUnits.low || message.readCapacityUnits.high : message.readCapacityUnits !== 0))
                    writer.uint32(8).int64(message.readCapacityUnits);
                if (message.writeCapacityUnits != null && $Object.hasOwnProperty.call(message, "writeCapacityUnits") && (typeof message.writeCapacityUnits === "object" ? message.writeCapacityUnits.low || message.writeCapacityUnits.high : message.writeCapacityUnits !== 0))
                    writer.uint32(16).int64(message.writeCapacityUnits);
                if (message.numberOfDecreasesToday != null && $Object.hasOwnProperty.call(message, "numberOfDecreasesToday") && (typeof message.numberOfDecreasesToday === "object" ? message.numberOfDecreasesToday.low || message.numberOfDecreasesToday.high : message.numberOfDecreasesToday !== 0))
                    writer.uint32(24).int64(message.numberOfDecreasesToday);
                if (message.lastIncreaseDateTime != null && $Object.hasOwnProperty.call(message, "lastIncreaseDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.lastIncreaseDateTime, writer.uint32(34).fork(), _depth + 1).ldelim();
                if (message.lastDecreaseDateTime != null && $Object.hasOwnProperty.call(message, "lastDecreaseDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.lastDecreaseDateTime, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            ProvisionedThroughputDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.ProvisionedThroughputDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.readCapacityUnits = value;
                            else
                                delete message.readCapacityUnits;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.writeCapacityUnits = value;
                            else
                                delete message.writeCapacityUnits;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.numberOfDecreasesToday = value;
                            else
                                delete message.numberOfDecreasesToday;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 2)
                                break;
                            message.lastIncreaseDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.lastIncreaseDateTime);
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.lastDecreaseDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.lastDecreaseDateTime);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return ProvisionedThroughputDescription;
        })();

        v1.BillingModeSummary = (function() {

            const BillingModeSummary = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            BillingModeSummary.prototype.billingMode = 0;
            BillingModeSummary.prototype.lastUpdateToPayPerRequestDateTime = null;

            BillingModeSummary.create = function(properties) {
                return new BillingModeSummary(properties);
            };

            BillingModeSummary.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.billingMode != null && $Object.hasOwnProperty.call(message, "billingMode") && message.billingMode !== 0)
                    writer.uint32(8).int32(message.billingMode);
                if (message.lastUpdateToPayPerRequestDateTime != null && $Object.hasOwnProperty.call(message, "lastUpdateToPayPerRequestDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.lastUpdateToPayPerRequestDateTime, writer.uint32(18).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            BillingModeSummary.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.BillingModeSummary();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.billingMode = value;
                            else
                                delete message.billingMode;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            message.lastUpdateToPayPerRequestDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.lastUpdateToPayPerRequestDateTime);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return BillingModeSummary;
        })();

        v1.TableClassSummary = (function() {

            const TableClassSummary = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TableClassSummary.prototype.tableClass = 0;

            TableClassSummary.create = function(properties) {
                return new TableClassSummary(properties);
            };

            TableClassSummary.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableClass != null && $Object.hasOwnProperty.call(message, "tableClass") && message.tableClass !== 0)
                    writer.uint32(8).int32(message.tableClass);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TableClassSummary.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TableClassSummary();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.tableClass = value;
                            else
                                delete message.tableClass;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TableClassSummary;
        })();

        v1.WarmThroughput = (function() {

            const WarmThroughput = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            WarmThroughput.prototype.readUnitsPerSecond = 0;
            WarmThroughput.prototype.writeUnitsPerSecond = 0;
            WarmThroughput.prototype.status = 0;

            WarmThroughput.create = function(properties) {
                return new WarmThroughput(properties);
            };

            WarmThroughput.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.readUnitsPerSecond != null && $Object.hasOwnProperty.call(message, "readUnitsPerSecond") && (typeof message.readUnitsPerSecond === "object" ? message.readUnitsPerSecond.low || message.readUnitsPerSecond.high : message.readUnitsPerSecond !== 0))
                    writer.uint32(8).int64(message.readUnitsPerSecond);
                if (message.writeUnitsPerSecond != null && $Object.hasOwnProperty.call(message, "writeUnitsPerSecond") && (typeof message.writeUnitsPerSecond === "object" ? message.writeUnitsPerSecond.low || message.writeUnitsPerSecond.high : message.writeUnitsPerSecond !== 0))
                    writer.uint32(16).int64(message.writeUnitsPerSecond);
                if (message.status != null && $Object.hasOwnProperty.call(message, "status") && message.status !== 0)
                    writer.uint32(24).int32(message.status);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            WarmThroughput.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.WarmThroughput();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.readUnitsPerSecond = value;
                            else
                                delete message.readUnitsPerSecond;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.writeUnitsPerSecond = value;
                            else
                                delete message.writeUnitsPerSecond;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.status = value;
                            else
                                delete message.status;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return WarmThroughput;
        })();

        v1.SseDescription = (function() {

            const SseDescription = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            SseDescription.prototype.status = "";
            SseDescription.prototype.sseType = "";
            SseDescription.prototype.kmsMasterKeyArn = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(SseDescription.prototype, "_kmsMasterKeyArn", {
                get: $util.oneOfGetter($oneOfFields = ["kmsMasterKeyArn"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            SseDescription.create = function(properties) {
                return new SseDescription(properties);
            };

            SseDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.status != null && $Object.hasOwnProperty.call(message, "status") && message.status !== "")
                    writer.uint32(10).string(message.status);
                if (message.sseType != null && $Object.hasOwnProperty.call(message, "sseType") && message.sseType !== "")
                    writer.uint32(18).string(message.sseType);
                if (message.kmsMasterKeyArn != null && $Object.hasOwnProperty.call(message, "kmsMasterKeyArn"))
                    writer.uint32(26).string(message.kmsMasterKeyArn);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            SseDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.SseDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.status = value;
                            else
                                delete message.status;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.sseType = value;
                            else
                                delete message.sseType;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            message.kmsMasterKeyArn = reader.stringVerify();
                            message._kmsMasterKeyArn = "kmsMasterKeyArn";
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return SseDescription;
        })();

        v1.TableDescription = (function() {

            const TableDescription = function (properties) {
                this.attributeDefinitions = [];
                this.keySchema = [];
                this.localSecondaryIndexes = [];
                this.globalSecondaryIndexes = [];
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            TableDescription.prototype.tableName = "";
            TableDescription.prototype.tableId = "";
            TableDescription.prototype.tableArn = "";
            TableDescription.prototype.tableStatus = 0;
            TableDescription.prototype.creationDateTime = null;
            TableDescription.prototype.attributeDefinitions = $util.emptyArray;
            TableDescription.prototype.keySchema = $util.emptyArray;
            TableDescription.prototype.localSecondaryIndexes = $util.emptyArray;
            TableDescription.prototype.globalSecondaryIndexes = $util.emptyArray;
            TableDescription.prototype.provisionedThroughput = null;
            TableDescription.prototype.billingModeSummary = null;
            TableDescription.prototype.tableClassSummary = null;
            TableDescription.prototype.streamSpecification = null;
            TableDescription.prototype.latestStreamLabel = null;
            TableDescription.prototype.latestStreamArn = null;
            TableDescription.prototype.deletionProtectionEnabled = null;
            TableDescription.prototype.tableSizeBytes = 0;
            TableDescription.prototype.itemCount = 0;
            TableDescription.prototype.warmThroughput = null;
            TableDescription.prototype.onDemandThroughput = null;
            TableDescription.prototype.sseDescription = null;

            let $oneOfFields;

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TableDescription.prototype, "_latestStreamLabel", {
                get: $util.oneOfGetter($oneOfFields = ["latestStreamLabel"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TableDescription.prototype, "_latestStreamArn", {
                get: $util.oneOfGetter($oneOfFields = ["latestStreamArn"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            // Virtual OneOf for proto3 optional field
            $Object.defineProperty(TableDescription.prototype, "_deletionProtectionEnabled", {
                get: $util.oneOfGetter($oneOfFields = ["deletionProtectionEnabled"]),
                set: $util.oneOfSetter($oneOfFields)
            });

            TableDescription.create = function(properties) {
                return new TableDescription(properties);
            };

            TableDescription.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.tableName != null && $Object.hasOwnProperty.call(message, "tableName") && message.tableName !== "")
                    writer.uint32(10).string(message.tableName);
                if (message.tableId != null && $Object.hasOwnProperty.call(message, "tableId") && message.tableId !== "")
                    writer.uint32(18).string(message.tableId);
                if (message.tableArn != null && $Object.hasOwnProperty.call(message, "tableArn") && message.tableArn !== "")
                    writer.uint32(26).string(message.tableArn);
                if (message.tableStatus != null && $Object.hasOwnProperty.call(message, "tableStatus") && message.tableStatus !== 0)
                    writer.uint32(32).int32(message.tableStatus);
                if (message.creationDateTime != null && $Object.hasOwnProperty.call(message, "creationDateTime"))
                    $root.google.protobuf.Timestamp.encode(message.creationDateTime, writer.uint32(42).fork(), _depth + 1).ldelim();
                if (message.attributeDefinitions != null && message.attributeDefinitions.length)
                    for (let i = 0; i < message.attributeDefinitions.length; ++i)
                        $root.covey.v1.AttributeDefinition.encode(message.attributeDefinitions[i], writer.uint32(50).fork(), _depth + 1).ldelim();
                if (message.keySchema != null && message.keySchema.length)
                    for (let i = 0; i < message.keySchema.length; ++i)
                        $root.covey.v1.KeySchemaElement.encode(message.keySchema[i], writer.uint32(58).fork(), _depth + 1).ldelim();
                if (message.localSecondaryIndexes != null && message.localSecondaryIndexes.length)
                    for (let i = 0; i < message.localSecondaryIndexes.length; ++i)
                        $root.covey.v1.LocalSecondaryIndexDescription.encode(message.localSecondaryIndexes[i], writer.uint32(66).fork(), _depth + 1).ldelim();
                if (message.globalSecondaryIndexes != null && message.globalSecondaryIndexes.length)
                    for (let i = 0; i < message.globalSecondaryIndexes.length; ++i)
                        $root.covey.v1.GlobalSecondaryIndexDescription.encode(message.globalSecondaryIndexes[i], writer.uint32(74).fork(), _depth + 1).ldelim();
                if (message.provisionedThroughput != null && $Object.hasOwnProperty.call(message, "provisionedThroughput"))
                    $root.covey.v1.ProvisionedThroughputDescription.encode(message.provisionedThroughput, writer.uint32(82).fork(), _depth + 1).ldelim();
                if (message.billingModeSummary != null && $Object.hasOwnProperty.call(message, "billingModeSummary"))
                    $root.covey.v1.BillingModeSummary.encode(message.billingModeSummary, writer.uint32(90).fork(), _depth + 1).ldelim();
                if (message.tableClassSummary != null && $Object.hasOwnProperty.call(message, "tableClassSummary"))
                    $root.covey.v1.TableClassSummary.encode(message.tableClassSummary, writer.uint32(98).fork(), _depth + 1).ldelim();
                if (message.streamSpecification != null && $Object.hasOwnProperty.call(message, "streamSpecification"))
                    $root.covey.v1.StreamSpecification.encode(message.streamSpecification, writer.uint32(106).fork(), _depth + 1).ldelim();
                if (message.latestStreamLabel != null && $Object.hasOwnProperty.call(message, "latestStreamLabel"))
                    writer.uint32(114).string(message.latestStreamLabel);
                if (message.latestStreamArn != null && $Object.hasOwnProperty.call(message, "latestStreamArn"))
                    writer.uint32(122).string(message.latestStreamArn);
                if (message.deletionProtectionEnabled != null && $Object.hasOwnProperty.call(message, "deletionProtectionEnabled"))
                    writer.uint32(128).bool(message.deletionProtectionEnabled);
                if (message.tableSizeBytes != null && $Object.hasOwnProperty.call(message, "tableSizeBytes") && (typeof message.tableSizeBytes === "object" ? message.tableSizeBytes.low || message.tableSizeBytes.high : message.tableSizeBytes !== 0))
                    writer.uint32(136).int64(message.tableSizeBytes);
                if (message.itemCount != null && $Object.hasOwnProperty.call(message, "itemCount") && (typeof message.itemCount === "object" ? message.itemCount.low || message.itemCount.high : message.itemCount !== 0))
                    writer.uint32(144).int64(message.itemCount);
                if (message.warmThroughput != null && $Object.hasOwnProperty.call(message, "warmThroughput"))
                    $root.covey.v1.WarmThroughput.encode(message.warmThroughput, writer.uint32(154).fork(), _depth + 1).ldelim();
                if (message.onDemandThroughput != null && $Object.hasOwnProperty.call(message, "onDemandThroughput"))
                    $root.covey.v1.OnDemandThroughput.encode(message.onDemandThroughput, writer.uint32(162).fork(), _depth + 1).ldelim();
                if (message.sseDescription != null && $Object.hasOwnProperty.call(message, "sseDescription"))
                    $root.covey.v1.SseDescription.encode(message.sseDescription, writer.uint32(170).fork(), _depth + 1).ldelim();
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            TableDescription.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.covey.v1.TableDescription();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableName = value;
                            else
                                delete message.tableName;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableId = value;
                            else
                                delete message.tableId;
                            continue;
                        }
                    case 3: {
                            if (wireType !== 2)
                                break;
                            if ((value = reader.stringVerify()).length)
                                message.tableArn = value;
                            else
                                delete message.tableArn;
                            continue;
                        }
                    case 4: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.tableStatus = value;
                            else
                                delete message.tableStatus;
                            continue;
                        }
                    case 5: {
                            if (wireType !== 2)
                                break;
                            message.creationDateTime = $root.google.protobuf.Timestamp.decode(reader, reader.size(), $undefined, _depth + 1, message.creationDateTime);
                            continue;
                        }
                    case 6: {
                            if (wireType !== 2)
                                break;
                            if (!(message.attributeDefinitions && message.attributeDefinitions.length))
                                message.attributeDefinitions = [];
                            message.attributeDefinitions.push($root.covey.v1.AttributeDefinition.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 7: {
                            if (wireType !== 2)
                                break;
                            if (!(message.keySchema && message.keySchema.length))
                                message.keySchema = [];
                            message.keySchema.push($root.covey.v1.KeySchemaElement.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 8: {
                            if (wireType !== 2)
                                break;
                            if (!(message.localSecondaryIndexes && message.localSecondaryIndexes.length))
                                message.localSecondaryIndexes = [];
                            message.localSecondaryIndexes.push($root.covey.v1.LocalSecondaryIndexDescription.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 9: {
                            if (wireType !== 2)
                                break;
                            if (!(message.globalSecondaryIndexes && message.globalSecondaryIndexes.length))
                                message.globalSecondaryIndexes = [];
                            message.globalSecondaryIndexes.push($root.covey.v1.GlobalSecondaryIndexDescription.decode(reader, reader.size(), $undefined, _depth + 1));
                            continue;
                        }
                    case 10: {
                            if (wireType !== 2)
                                break;
                            message.provisionedThroughput = $root.covey.v1.ProvisionedThroughputDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.provisionedThroughput);
                            continue;
                        }
                    case 11: {
                            if (wireType !== 2)
                                break;
                            message.billingModeSummary = $root.covey.v1.BillingModeSummary.decode(reader, reader.size(), $undefined, _depth + 1, message.billingModeSummary);
                            continue;
                        }
                    case 12: {
                            if (wireType !== 2)
                                break;
                            message.tableClassSummary = $root.covey.v1.TableClassSummary.decode(reader, reader.size(), $undefined, _depth + 1, message.tableClassSummary);
                            continue;
                        }
                    case 13: {
                            if (wireType !== 2)
                                break;
                            message.streamSpecification = $root.covey.v1.StreamSpecification.decode(reader, reader.size(), $undefined, _depth + 1, message.streamSpecification);
                            continue;
                        }
                    case 14: {
                            if (wireType !== 2)
                                break;
                            message.latestStreamLabel = reader.stringVerify();
                            message._latestStreamLabel = "latestStreamLabel";
                            continue;
                        }
                    case 15: {
                            if (wireType !== 2)
                                break;
                            message.latestStreamArn = reader.stringVerify();
                            message._latestStreamArn = "latestStreamArn";
                            continue;
                        }
                    case 16: {
                            if (wireType !== 0)
                                break;
                            message.deletionProtectionEnabled = reader.bool();
                            message._deletionProtectionEnabled = "deletionProtectionEnabled";
                            continue;
                        }
                    case 17: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.tableSizeBytes = value;
                            else
                                delete message.tableSizeBytes;
                            continue;
                        }
                    case 18: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.itemCount = value;
                            else
                                delete message.itemCount;
                            continue;
                        }
                    case 19: {
                            if (wireType !== 2)
                                break;
                            message.warmThroughput = $root.covey.v1.WarmThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.warmThroughput);
                            continue;
                        }
                    case 20: {
                            if (wireType !== 2)
                                break;
                            message.onDemandThroughput = $root.covey.v1.OnDemandThroughput.decode(reader, reader.size(), $undefined, _depth + 1, message.onDemandThroughput);
                            continue;
                        }
                    case 21: {
                            if (wireType !== 2)
                                break;
                            message.sseDescription = $root.covey.v1.SseDescription.decode(reader, reader.size(), $undefined, _depth + 1, message.sseDescription);
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return TableDescription;
        })();

        return v1;
    })();

    return covey;
})();

export const google = $root.google = (() => {

    const google = {};

    google.protobuf = (function() {

        const protobuf = {};

        protobuf.Timestamp = (function() {

            const Timestamp = function (properties) {
                if (properties)
                    for (let keys = $Object.keys(properties), i = 0; i < keys.length; ++i)
                        if (properties[keys[i]] != null && keys[i] !== "__proto__")
                            this[keys[i]] = properties[keys[i]];
            };

            Timestamp.prototype.seconds = 0;
            Timestamp.prototype.nanos = 0;

            Timestamp.create = function(properties) {
                return new Timestamp(properties);
            };

            Timestamp.encode = function (message, writer, _depth) {
                if (!writer)
                    writer = $Writer.create();
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $util.recursionLimit)
                    throw $Error("max depth exceeded");
                if (message.seconds != null && $Object.hasOwnProperty.call(message, "seconds") && (typeof message.seconds === "object" ? message.seconds.low || message.seconds.high : message.seconds !== 0))
                    writer.uint32(8).int64(message.seconds);
                if (message.nanos != null && $Object.hasOwnProperty.call(message, "nanos") && message.nanos !== 0)
                    writer.uint32(16).int32(message.nanos);
                if (message.$unknowns != null && $Object.hasOwnProperty.call(message, "$unknowns"))
                    for (let i = 0; i < message.$unknowns.length; ++i)
                        writer.raw(message.$unknowns[i]);
                return writer;
            };

            Timestamp.decode = function (reader, length, _end, _depth, _target) {
                if (!(reader instanceof $Reader))
                    reader = $Reader.create(reader);
                if (_depth === $undefined)
                    _depth = 0;
                if (_depth > $Reader.recursionLimit)
                    throw $Error("max depth exceeded");
                let end, message, value;
                if (length === $undefined)
                    end = reader.len;
                else {
                    end = reader.pos + length;
                    if (end > reader.len)
                        throw $RangeError("index out of range");
                    length = reader.len;
                    reader.len = end;
                }
                message = _target || new $root.google.protobuf.Timestamp();
                while (reader.pos < end) {
                    let start = reader.pos;
                    let tag = reader.tag();
                    if (tag === _end) {
                        _end = $undefined;
                        break;
                    }
                    let wireType = tag & 7;
                    switch (tag >>>= 3) {
                    case 1: {
                            if (wireType !== 0)
                                break;
                            if (typeof (value = reader.int64()) === "object" ? value.low || value.high : value !== 0)
                                message.seconds = value;
                            else
                                delete message.seconds;
                            continue;
                        }
                    case 2: {
                            if (wireType !== 0)
                                break;
                            if (value = reader.int32())
                                message.nanos = value;
                            else
                                delete message.nanos;
                            continue;
                        }
                    }
                    reader.skipType(wireType, _depth, tag);
                    if (!reader.discardUnknown) {
                        $util.makeProp(message, "$unknowns", false);
                        (message.$unknowns || (message.$unknowns = [])).push(reader.raw(start, reader.pos));
                    }
                }
                if (length !== $undefined) {
                    if (reader.pos !== end)
                        throw $RangeError("index out of range");
                    reader.len = length;
                }
                if (_end !== $undefined)
                    throw $Error("missing end group");
                return message;
            };

            return Timestamp;
        })();

        return protobuf;
    })();

    return google;
})();

export {
  $root as default
};
