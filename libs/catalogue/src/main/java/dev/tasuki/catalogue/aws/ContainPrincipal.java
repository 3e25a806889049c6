package dev.tasuki.catalogue.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code aws.iam.contain-principal}: a deny-all inline policy of a fixed name; for a role's
 * sessions only those from before now, so that the workload can take new ones. {@code NOT_ALLOWED}
 * for Tasuki's own, break-glass and service-linked identities. IAM needs some seconds until it
 * holds everywhere.
 */
public final class ContainPrincipal {
  /** Approval fact: names of the policies that it has, sorted. */
  public static final String POLICIES = "policies";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.iam.contain-principal", Input.class, Output.class)
          .summary("Forbids everything to an IAM user or role by an inline policy.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.OF_SEVERAL_REQUESTS)
          .inverse(
              Inverse.ByAction.of("aws.iam.release-principal", "principal", "incident").askedFor())
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam(
              "iam:PutUserPolicy",
              "iam:PutRolePolicy",
              "iam:GetUserPolicy",
              "iam:GetRolePolicy",
              "iam:GetUser",
              "iam:GetRole",
              "iam:ListUserPolicies",
              "iam:ListRolePolicies",
              "iam:ListAttachedUserPolicies",
              "iam:ListAttachedRolePolicies",
              "iam:SimulatePrincipalPolicy")
          .approvalRestsOn(POLICIES)
          .manual(
              "aws iam put-role-policy --role-name ROLE --policy-name tasuki-contain-${input.incident} --policy-document file://deny-all.json")
          .build();

  private ContainPrincipal() {}

  /** Whether to deny all access or only existing sessions. */
  public enum Mode {
    @JsonProperty("all")
    ALL,
    @JsonProperty("sessions")
    SESSIONS
  }

  public record Input(
      @Describe(value = "ARN of the user or role.", example = "arn:aws:iam::111122223333:role/api")
          @Targets
          @Bounds(
              pattern = "arn:aws(-[a-z]+)*:iam::[0-9]{12}:(user|role)/[A-Za-z0-9+=,.@_/-]{1,512}")
          String principal,
      @Describe(
              value = "Names the policy, so that it can be taken away; one for each incident.",
              example = "INC-2026-0142")
          @Targets
          @Bounds(pattern = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}")
          String incident,
      @Describe(
              value =
                  "`all`: everything from now on; `sessions`: what was signed in before now (only a role).",
              example = "sessions")
          @Constant
          Mode mode) {}

  @TypeName("aws.ContainPrincipal.Output")
  public record Output(
      @Describe(value = "False if the policy was there already.", example = "true") boolean changed,
      @Describe(value = "Name of the inline policy.", example = "tasuki-contain-INC-2026-0142")
          @Bounds(max = "128")
          String policy,
      @Describe(
              value = "Names of the policies it has besides.",
              example = "[ AdministratorAccess ]")
          @Bounds(max = "50")
          List<String> policies) {
    public Output {
      policies = List.copyOf(policies);
    }
  }
}
