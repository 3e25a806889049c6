package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code aws.ec2.rule-fix}: the request that restores one rule of {@code aws.ec2.rule-drift}. */
public final class PlanRuleFix {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.ec2.rule-fix", Input.class, Output.class)
          .summary(
              "Works out, without sending it, the EC2 request that restores one network rule, and its undo.")
          .manual("Work out the request that restores ${input.rule} in ${input.resource}")
          .build();

  private PlanRuleFix() {}

  public record Input(
      @SameAs(ReadRuleDrift.Input.class) String resource,
      @Describe(
              value =
                  "A line of `aws.ec2.rule-drift`. An entry of an ACL that is present is removed.",
              example = "in tcp 5432 5432 sg-app")
          @Bounds(min = "1", max = "400")
          String rule,
      @Describe(
              value = "The lines that the ACL or route table has now.",
              example = "[ 0.0.0.0/0 igw-1 ]")
          @Preset("[]")
          @Bounds(max = "2000")
          List<String> present) {
    public Input {
      present = List.copyOf(present);
    }
  }

  @TypeName("aws.PlanRuleFix.Output")
  public record Output(
      @Describe(
              value =
                  "`AuthorizeSecurityGroupIngress` or `AuthorizeSecurityGroupEgress`; `CreateNetworkAclEntry`, `ReplaceNetworkAclEntry` or `DeleteNetworkAclEntry`; `CreateRoute` or `ReplaceRoute`; `ModifyVpcEndpoint` for the route of a gateway endpoint.",
              example = "CreateRoute")
          @Bounds(max = "40")
          String operation,
      @Describe(
              value = "The line of the rule that it replaces; else empty.",
              example = "0.0.0.0/0 igw-1")
          @Bounds(max = "400")
          String replaces,
      @Describe(
              value = "The parameters of the operation.",
              example = "{ routeTableId: rtb-0123abcd }")
          Object request,
      @Describe(
              value = "The parameters of the opposite operation.",
              example = "{ routeTableId: rtb-0123abcd }")
          Object undo) {}
}
