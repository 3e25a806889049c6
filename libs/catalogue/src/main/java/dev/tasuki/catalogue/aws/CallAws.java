package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.operation.Operations;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * {@code aws.call}: one operation of those that {@link Operations} knows; lists are followed to
 * their end, to at most {@code limit} items.
 *
 * <p>What it risks, takes and answers, and what may be done after a lost attempt, is decided by
 * {@code service} and {@code operation}. Fields are named as in the AWS SDK for Java 2: {@code
 * dbClusterIdentifier}, not {@code DBClusterIdentifier}. A field that AWS leaves out is empty,
 * zero, false or the epoch. Client tokens are made of the step and cannot be given.
 */
public final class CallAws {
  /** Approval fact: id of the account in which it would happen. */
  public static final String ACCOUNT = "account";

  public static final ActionContract<Input, Object> CONTRACT =
      ActionContract.change("aws.call", Input.class, Object.class)
          .summary("Calls one operation of an AWS service.")
          .onAccount()
          .risk(Risk.IRREVERSIBLE)
          .repeat(Repeat.ASK)
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam("the operation")
          .approvalRestsOn(ACCOUNT)
          .manual("aws ${input.service} ${input.operation} --cli-input-json PARAMS")
          .variants(Operations.variants())
          .build();

  private CallAws() {}

  public record Input(
      @Describe(value = "The service, as the AWS CLI calls it.", example = "eks")
          @Constant
          @Bounds(pattern = "[a-z][a-z0-9-]{1,62}")
          String service,
      @Describe(
              value = "The operation, as the service's API calls it.",
              example = "DescribeCluster")
          @Constant
          @Bounds(pattern = "[A-Z][A-Za-z0-9]{1,126}")
          String operation,
      @Describe(
              value = "What it takes; each operation has its own fields.",
              example = "{ name: prod-a }")
          @Preset("{}")
          @Bounds(max = "50")
          Map<String, Object> params,
      @Describe(value = "The region; left out, the target's.", example = "eu-west-1")
          @Preset("")
          @Bounds(pattern = "([a-z]{2}(-[a-z]+)+-[0-9])?")
          String region,
      @Describe(
              value =
                  "Of a read with pages: the most items. `truncated` in the answer says whether there may be more.",
              example = "500")
          @Preset("100")
          @Bounds(min = "1", max = "10000")
          int limit,
      @Describe(
              value =
                  "Of a read with pages: fail if there may be more items, instead of answering with `truncated`.",
              example = "true")
          @Preset("false")
          boolean complete,
      @Describe(
              value =
                  "One of AWS's waiters on this read, such as `ClusterActive`: the step waits for it until its `timeout`.",
              example = "ClusterActive")
          @Preset("")
          @Bounds(pattern = "[A-Za-z0-9]{0,100}")
          String waiter) {
    public Input {
      // An operation without waiters has no such input, and so no preset.
      waiter = Objects.requireNonNullElse(waiter, "");
      params = Collections.unmodifiableSortedMap(new TreeMap<>(params));
    }
  }
}
