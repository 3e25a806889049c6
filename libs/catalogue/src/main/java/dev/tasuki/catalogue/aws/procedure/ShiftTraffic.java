package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code aws.route53.shift}: each step is one batch, which Route 53 refuses if a record is no
 * longer as it was read. {@code ASSERT_FAILED} when an alarm fires; the weights then stay.
 */
public final class ShiftTraffic {
  /** Approval fact: all records of this name and type, without the weights that are shifted. */
  public static final String RECORDS = "records";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.route53.shift", Input.class, Output.class)
          .summary(
              "Moves traffic between weighted DNS records in steps, and stops when an alarm fires.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(12)))
          .iam(
              "route53:ListResourceRecordSets",
              "route53:ChangeResourceRecordSets",
              "route53:GetChange",
              "cloudwatch:DescribeAlarms")
          .approvalRestsOn(RECORDS)
          .manual(
              "aws route53 list-resource-record-sets --hosted-zone-id ${input.zoneId} --start-record-name ${input.name} --start-record-type ${input.type}",
              "aws route53 change-resource-record-sets --hosted-zone-id ${input.zoneId} --change-batch file://weights.json")
          .inverse(
              Inverse.ByAction.of("aws.route53.shift", "zoneId", "name", "type")
                  .swapping("from", "to")
                  .setting("atOnce", true)
                  .askedFor())
          .build();

  private ShiftTraffic() {}

  public record Input(
      @Describe(value = "Id of the hosted zone.", example = "Z0123456789ABCDEFGHIJ")
          @Targets
          @Bounds(pattern = "[A-Z0-9]{1,32}")
          String zoneId,
      @Describe(value = "The DNS name of the records.", example = "api.example.com")
          @Targets
          @Bounds(pattern = "[-A-Za-z0-9_.*]{1,254}")
          String name,
      @Describe(value = "Their type.", example = "A")
          @Targets
          @Preset("A")
          @Bounds(pattern = "A|AAAA|CNAME")
          String type,
      @Describe(
              value = "The weights that they have, by set identifier, to which an undo goes back.",
              example = "{ blue: 100, green: 0 }")
          @Targets
          @Bounds(max = "10")
          Map<String, Long> from,
      @Describe(
              value = "The weights that they shall have, from 0 to 255.",
              example = "{ blue: 0, green: 100 }")
          @Targets
          @Bounds(max = "10")
          Map<String, Long> to,
      @Describe(
              value = "Percent of the way after each step, rising to 100.",
              example = "[ 10, 50, 100 ]")
          @Preset("[ 10, 50, 100 ]")
          @Bounds(min = "1", max = "10")
          List<Long> steps,
      @Describe(value = "How long each step is watched; longer than the TTL.", example = "5m")
          @Preset("5m")
          @Bounds(min = "0s", max = "1h")
          Duration hold,
      @Describe(
              value = "CloudWatch alarms in the region of the target that stop it.",
              example = "[ api-5xx ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> alarms,
      @Describe(
              value = "One step without a hold, from any weights between `from` and `to`.",
              example = "false")
          @Preset("false")
          boolean atOnce) {
    public Input {
      from = Collections.unmodifiableSortedMap(new TreeMap<>(from));
      to = Collections.unmodifiableSortedMap(new TreeMap<>(to));
      steps = List.copyOf(steps);
      alarms = List.copyOf(alarms);
    }
  }

  @TypeName("aws.procedure.ShiftTraffic.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed) {}
}
