package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/**
 * {@code aws.ec2.rule-drift}: the rules of a security group, network ACL or route table, compared
 * with earlier ones.
 */
public final class ReadRuleDrift {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.ec2.rule-drift", Input.class, Output.class)
          .summary(
              "Compares a security group, network ACL or route table with what AWS Config recorded earlier.")
          .onAccount()
          .iam(
              "config:GetResourceConfigHistory",
              "ec2:DescribeNetworkAcls",
              "ec2:DescribeRouteTables",
              "ec2:DescribeSecurityGroups")
          .manual(
              "aws configservice get-resource-config-history --resource-type TYPE --resource-id ${input.resource} --later-time ${input.goodAt} --limit 1")
          .build();

  private ReadRuleDrift() {}

  public record Input(
      @Describe(
              value = "The id of the security group, network ACL or route table.",
              example = "sg-0123abcd")
          @Bounds(pattern = "(sg|acl|rtb)-[-0-9a-z]{1,32}")
          String resource,
      @Describe(value = "A time at which its rules were correct.", example = "2026-11-22T09:00:00Z")
          Instant goodAt,
      @Describe(value = "Report only differences whose line contains this text.", example = "5432")
          @Preset("")
          @Bounds(max = "253")
          String only,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ReadRuleDrift.Output")
  public record Output(
      @Describe(
              value =
                  "AWS Config could be read, and has a record of that time. If not, no difference is reported.",
              example = "true")
          boolean recorded,
      @Describe(
              value =
                  "Its rules now, one line each. Of a group: `in|out PROTOCOL FROM TO PEER`. Of an ACL: `in|out NUMBER allow|deny PROTOCOL FROM TO NETWORK`. Of a table: `DESTINATION TARGET`.",
              example = "[ in tcp 443 443 0.0.0.0/0 ]")
          @Bounds(max = "2000")
          List<String> present,
      @Describe(
              value = "The rules that it had then, and lacks now.",
              example = "[ in tcp 5432 5432 sg-app ]")
          @Bounds(max = "2000")
          List<String> lost,
      @Describe(value = "The rules that are new.", example = "[ in tcp 22 22 10.0.0.0/8 ]")
          @Bounds(max = "2000")
          List<String> added,
      @Describe(
              value = "The new entries of an ACL that deny, under a number that was free.",
              example = "[ in 10 deny -1 0 0 10.1.0.0/16 ]")
          @Bounds(max = "2000")
          List<String> denials,
      @Describe(value = "`lost`, to be shown.", example = "{ en: TCP 5432 from sg-app }")
          @BothLanguages
          Text lostInWords,
      @Describe(value = "`added`, to be shown.", example = "{ en: none }") @BothLanguages
          Text addedInWords) {
    public Output {
      present = List.copyOf(present);
      lost = List.copyOf(lost);
      added = List.copyOf(added);
      denials = List.copyOf(denials);
    }
  }
}
