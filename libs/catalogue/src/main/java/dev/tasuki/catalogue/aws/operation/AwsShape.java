package dev.tasuki.catalogue.aws.operation;

import java.util.List;
import java.util.Optional;

/**
 * A type of AWS's model. Shapes name each other, also in circles: see {@link AwsService#shape}.
 *
 * @param members of a structure; a list has one, for its items; a map {@code key} and {@code value}
 * @param words the values that AWS lists for a string; else empty
 * @param min and {@code max}: of a number, or of the length of a string, list or map
 * @param union exactly one member of the structure is given
 */
public record AwsShape(
    Type type,
    List<Member> members,
    List<String> words,
    Optional<String> min,
    Optional<String> max,
    boolean union) {

  /** In a runbook a timestamp is ISO-8601 text, a blob is Base64 text, and a document any JSON. */
  public enum Type {
    STRUCTURE,
    LIST,
    MAP,
    STRING,
    INTEGER,
    LONG,
    FLOAT,
    DOUBLE,
    BOOLEAN,
    TIMESTAMP,
    BLOB,
    DOCUMENT
  }

  /**
   * One field.
   *
   * @param name in runbooks, as the getter of the SDK for Java: {@code dbClusterIdentifier}
   * @param apiName in AWS's documentation and command line: {@code DBClusterIdentifier}
   * @param renamed {@link #sdkName}, where it is not {@code apiName}
   * @param secret it is left out of answers; in parameters each text in it is a reference to a
   *     secret
   */
  public record Member(
      String name,
      String apiName,
      Optional<String> renamed,
      String shape,
      boolean required,
      boolean secret) {
    /** What {@code SdkField.memberName()} says; for EC2's {@code Return} that is {@link #name}. */
    public String sdkName() {
      return renamed.orElse(apiName);
    }

    Member withSecret(boolean other) {
      return new Member(name, apiName, renamed, shape, required, other);
    }
  }

  /** By its name in runbooks. */
  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** The items of a list, or the values of a map. */
  public Member element() {
    return members.getLast();
  }

  AwsShape withMembers(List<Member> others) {
    return new AwsShape(type, others, words, min, max, union);
  }
}
