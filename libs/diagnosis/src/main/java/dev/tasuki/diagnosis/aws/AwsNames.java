package dev.tasuki.diagnosis.aws;

import dev.tasuki.catalogue.kubernetes.diagnosis.AwsResource;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes AWS resources in a text by their endpoints, ARNs and ids. */
final class AwsNames {
  private static final String START = "(?<![-\\w.])";
  private static final String REGION = "(?<region>[a-z]{2}(?:-[a-z]{2,12}){1,2}-[0-9])";
  private static final String AWS = "\\.amazonaws\\.com";
  private static final String NAME = "(?<id>[-a-zA-Z0-9]{1,63})";
  private static final String BUCKET = "(?<id>[a-z0-9][-a-z0-9.]{1,61}[a-z0-9])";
  private static final String S3 = "s3(?:\\.dualstack)?(?:[-.]" + REGION + ")?" + AWS;
  private static final String QUEUE = "(?<id>[-\\w]{1,80}(?:\\.fifo)?)";
  private static final String ROLE = "(?<id>[-\\w+=.@]{0,63}\\w)";
  private static final String HEX = "[0-9a-f]{8}(?:[0-9a-f]{9})?)\\b";

  /** The short code of a region, such as {@code apne1}, is not decoded. */
  private static final String CACHE = "\\.[a-z]{3,5}[0-9]\\.cache" + AWS;

  private record Form(AwsResource.Type type, Pattern pattern) {
    Form(AwsResource.Type type, String pattern) {
      this(type, Pattern.compile(pattern));
    }
  }

  private static final List<Form> FORMS =
      List.of(
          new Form(
              AwsResource.Type.RDS,
              START + NAME + "\\.[-a-z0-9]{1,40}\\." + REGION + "\\.rds" + AWS),
          new Form(
              AwsResource.Type.ELASTICACHE,
              START + "(?:master|replica|clustercfg)\\." + NAME + "\\.[a-z0-9]{6}" + CACHE),
          new Form(
              AwsResource.Type.ELASTICACHE,
              START
                  + "(?<id>[-a-z0-9]{1,63}?)(?:-ro)?\\.[a-z0-9]{6}(?:\\.ng|\\.clustercfg|\\.cfg)?(?:\\.[0-9]{4})?"
                  + CACHE),
          new Form(
              AwsResource.Type.ELASTICACHE, START + NAME + "-[a-z0-9]{6}\\.serverless" + CACHE),
          new Form(
              AwsResource.Type.LOAD_BALANCER,
              START
                  + "(?:dualstack\\.)?(?:internal-)?"
                  + NAME
                  + "-[0-9a-f]{1,16}\\.(?:elb\\.)?"
                  + REGION
                  + "(?:\\.elb)?"
                  + AWS),
          new Form(AwsResource.Type.QUEUE, "sqs\\." + REGION + AWS + "/[0-9]{12}/" + QUEUE),
          new Form(AwsResource.Type.QUEUE, "arn:aws:sqs:" + REGION + ":[0-9]{12}:" + QUEUE),
          new Form(AwsResource.Type.BUCKET, START + BUCKET + "\\." + S3),
          new Form(AwsResource.Type.BUCKET, START + S3 + "/" + BUCKET),
          new Form(AwsResource.Type.BUCKET, "(?:s3a?://|arn:aws:s3:::)" + BUCKET),
          new Form(
              AwsResource.Type.ROLE, "arn:aws:iam::[0-9]{12}:role/(?:[-\\w.]{1,64}/){0,8}" + ROLE),
          new Form(AwsResource.Type.ROLE, "arn:aws:sts::[0-9]{12}:assumed-role/" + ROLE),
          new Form(AwsResource.Type.INSTANCE, "aws:///[-a-z0-9]{1,40}/(?<id>i-" + HEX),
          new Form(AwsResource.Type.VOLUME, START + "(?<id>vol-" + HEX));

  private AwsNames() {}

  static Stream<AwsResource> in(String text, String usedBy, String error) {
    if (Stream.of("aws", "s3", "vol-").noneMatch(text::contains)) {
      return Stream.empty();
    }
    return FORMS.stream()
        .flatMap(form ->
            form.pattern()
                .matcher(text)
                .results()
                // Here the first label of an ElastiCache endpoint is no name.
                .filter(match -> !match.group("id").matches("master|replica|clustercfg"))
                .map(match ->
                    new AwsResource(form.type(), match.group("id"), region(match), usedBy, error)));
  }

  private static String region(MatchResult match) {
    return match.namedGroups().containsKey("region")
        ? Objects.requireNonNullElse(match.group("region"), "")
        : "";
  }
}
