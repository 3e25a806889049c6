package dev.tasuki.sandbox.aws.wire;

/** How a request and its answer are written. */
public enum WireProtocol {
  QUERY,
  EC2,
  JSON,
  /** The JSON protocol with CBOR bodies, which the Java SDK speaks to Kinesis. */
  CBOR,
  RPC_V2_CBOR,
  REST_JSON,
  REST_XML;

  boolean rest() {
    return this == REST_JSON || this == REST_XML;
  }

  public boolean xml() {
    return this == QUERY || this == EC2 || this == REST_XML;
  }

  public boolean binary() {
    return this == CBOR || this == RPC_V2_CBOR;
  }

  String contentType(WireService service) {
    return switch (this) {
      case QUERY, EC2, REST_XML -> "text/xml";
      case JSON -> "application/x-amz-json-" + service.metadata("jsonVersion");
      case CBOR -> "application/x-amz-cbor-1.1";
      case RPC_V2_CBOR -> "application/cbor";
      case REST_JSON -> "application/json";
    };
  }
}
