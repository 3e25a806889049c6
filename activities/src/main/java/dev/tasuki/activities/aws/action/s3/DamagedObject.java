package dev.tasuki.activities.aws.action.s3;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsError;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;

/**
 * An object whose current version is another than it had at the point in time.
 *
 * @param good id of its version of that time
 * @param current id of its current version; empty if it is deleted
 * @param etag of the current version
 */
record DamagedObject(String bucket, String key, String good, String current, String etag) {
  /** Metadata of a copy: the incident, the version that was copied, and the one that it covers. */
  static final String MARK = "tasuki-restored";

  AwsCall request(String operation) {
    return AwsCall.of("s3", operation, Map.of("bucket", bucket, "key", key));
  }

  /** The same request, which S3 refuses if somebody has written the object since it was listed. */
  AwsCall ifUnchanged(AwsCall write) {
    return current.isEmpty() ? write.with("ifNoneMatch", "*") : write.with("ifMatch", etag);
  }

  String mark(String incident) {
    return markBegin(incident) + current;
  }

  private String markBegin(String incident) {
    return incident + ":" + good + ":";
  }

  /**
   * If the current version is this incident's copy: the version that it covers, empty for a
   * deletion.
   */
  Optional<String> covered(String incident, AwsStep step) {
    if (current.isEmpty()) {
      return Optional.empty();
    }
    String mark;
    try {
      mark = step.read(request("HeadObject").with("versionId", current)).text("metadata." + MARK);
    } catch (AwsError e) {
      // An object encrypted with a customer-provided key, as ransomware does, is not one of our
      // copies.
      if (e.status() != HttpURLConnection.HTTP_BAD_REQUEST || e.is("ExpiredToken")) {
        throw e;
      }
      return Optional.empty();
    }
    String begin = markBegin(incident);
    return mark.startsWith(begin) ? Optional.of(mark.substring(begin.length())) : Optional.empty();
  }
}
