package dev.tasuki.activities.aws.action.s3;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.protocol.activity.LeftOpen;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes a copy of a version the current one, with its headers, tags, storage class and encryption.
 */
record VersionCopy(AwsStep step, DamagedObject object, String version) {
  /** What S3 copies well within the time of one request. */
  private static final long PART_BYTES = 64L << 20;

  private static final long MOST_PARTS = 10_000;
  private static final String UPLOAD_ID = "uploadId";
  private static final List<String> KEPT =
      List.of(
          "cacheControl",
          "contentDisposition",
          "contentEncoding",
          "contentLanguage",
          "contentType",
          "expires",
          "websiteRedirectLocation",
          "storageClass",
          "serverSideEncryption",
          "ssekmsKeyId",
          "bucketKeyEnabled");

  static AwsCall request(DamagedObject object, String operation, String version) {
    return AwsCall.of(
            "s3",
            operation,
            Map.of("destinationBucket", object.bucket(), "destinationKey", object.key()))
        .with(
            "copySource",
            object.bucket()
                + "/"
                + encoded(object.key()).replace("%2F", "/")
                + "?versionId="
                + encoded(version));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Copies it, with this metadata beside its own. */
  void make(Map<String, String> more) {
    AwsAnswer head = step.read(object.request("HeadObject").with("versionId", version));
    Map<String, Object> metadata = new TreeMap<>();
    head.items("metadata").forEach(own -> metadata.putAll(own.fields()));
    metadata.putAll(more);
    long size = head.number("contentLength");
    AwsCall write =
        (size > PART_BYTES
                ? object.request("CreateMultipartUpload")
                : request(object, "CopyObject", version))
            .with("metadata", metadata);
    for (String header : KEPT) {
      for (Object value : head.values(header)) {
        write = write.with(header, value);
      }
    }
    if (size > PART_BYTES) {
      inParts(write, size);
    } else {
      step.change(object.ifUnchanged(write.with("metadataDirective", "REPLACE")));
    }
  }

  private void inParts(AwsCall create, long size) {
    String subject = Json.digest(List.of(object.key(), version, object.current()));
    String noted = step.notes().text("upload.id");
    boolean begun =
        step.notes().text("upload.of").equals(subject)
            && step.find(listParts(noted), "NoSuchUpload").isPresent();
    String upload = begun ? noted : step.change(tagged(create)).text(UPLOAD_ID);
    step.note("upload", Map.of("of", subject, "id", upload, "key", object.key()));
    step.opening(
        LeftOpen.Kind.RESOURCE, upload, Text.of("left-open.upload", object.bucket(), object.key()));
    SortedMap<Long, String> parts = new TreeMap<>();
    if (begun) {
      step.readAll(listParts(upload))
          .items("parts")
          .forEach(part -> parts.put(part.number("partNumber"), part.text("eTag")));
    }
    long bytes = Math.max(PART_BYTES, Math.ceilDiv(size, MOST_PARTS));
    try {
      for (long number = 1; number <= Math.ceilDiv(size, bytes); number++) {
        AwsCall part =
            request(object, "UploadPartCopy", version)
                .with(UPLOAD_ID, upload)
                .with("partNumber", number)
                .with(
                    "copySourceRange",
                    "bytes=%d-%d"
                        .formatted((number - 1) * bytes, Math.min(number * bytes, size) - 1));
        parts.computeIfAbsent(number, _ -> step.change(part).text("copyPartResult.eTag"));
      }
      List<?> all =
          parts.entrySet().stream()
              .map(part -> Map.of("partNumber", part.getKey(), "eTag", part.getValue()))
              .toList();
      step.change(
          object.ifUnchanged(
              object
                  .request("CompleteMultipartUpload")
                  .with(UPLOAD_ID, upload)
                  .with("multipartUpload", Map.of("parts", all))));
    } catch (AwsError e) {
      if (AwsStep.refused(e) && !e.is("SlowDown", "ExpiredToken")) {
        step.tryChange(
            object.request("AbortMultipartUpload").with(UPLOAD_ID, upload), "NoSuchUpload");
        step.closed(upload);
      }
      throw e;
    }
    step.closed(upload);
  }

  /** S3 charges for the parts of an upload until it is completed or aborted. */
  static void abortUpload(AwsStep step, String bucket) {
    step.leftOpen()
        .ifPresent(upload ->
            step.stop(
                AwsCall.of(
                    "s3",
                    "AbortMultipartUpload",
                    Map.of(
                        "bucket",
                        bucket,
                        "key",
                        step.notes().text("upload.key"),
                        UPLOAD_ID,
                        upload)),
                "NoSuchUpload"));
  }

  private AwsCall listParts(String upload) {
    return object.request("ListParts").with(UPLOAD_ID, upload);
  }

  private AwsCall tagged(AwsCall create) {
    String tags =
        step
            .read(object.request("GetObjectTagging").with("versionId", version))
            .items("tagSet")
            .stream()
            .map(tag -> encoded(tag.text("key")) + "=" + encoded(tag.text("value")))
            .collect(Collectors.joining("&"));
    return tags.isEmpty() ? create : create.with("tagging", tags);
  }
}
