package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code aws.iam.release-principal}: deletes the inline policy of this incident. Whoever has the
 * identity can act again.
 */
public final class ReleasePrincipal {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.iam.release-principal", Input.class, Output.class)
          .summary("Takes away the policy that contains an IAM user or role.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.OF_SEVERAL_REQUESTS)
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam(
              "iam:DeleteUserPolicy",
              "iam:DeleteRolePolicy",
              "iam:GetUser",
              "iam:GetRole",
              "iam:ListUserPolicies",
              "iam:ListRolePolicies",
              "iam:ListAttachedUserPolicies",
              "iam:ListAttachedRolePolicies",
              "iam:SimulatePrincipalPolicy")
          .approvalRestsOn(ContainPrincipal.POLICIES)
          .manual(
              "aws iam delete-role-policy --role-name ROLE --policy-name tasuki-contain-${input.incident}")
          .build();

  private ReleasePrincipal() {}

  public record Input(
      @SameAs(ContainPrincipal.Input.class) String principal,
      @SameAs(ContainPrincipal.Input.class) String incident) {}

  @TypeName("aws.ReleasePrincipal.Output")
  public record Output(
      @Describe(value = "False if there was no such policy.", example = "true") boolean changed) {}
}
