package dev.tasuki.runbook.iam;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountLimits;
import dev.tasuki.configuration.targets.AccountRole.Narrowing;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionPoliciesTest {
  private static final Account SHOP =
      new Account(
          "shop",
          "production",
          "1",
          "",
          List.of("eu-west-1"),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          AccountLimits.DEFAULT);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ec2:RebootInstances | instanceIds=i-1 | ec2:r:*:instance/i-1
          ec2:CreateSnapshot | volumeId=vol-1 | ec2:*::snapshot/* ec2:r:*:volume/vol-1
          ec2:CreateTags | resources=vol-1 | ec2:r:*:*/vol-1
          ec2:CopySnapshot | sourceSnapshotId=snap-1 | *
          rds:RebootDBInstance | dbInstanceIdentifier=Orders newDBInstanceIdentifier=old | rds:r:1:db:old rds:r:1:db:orders
          rds:RebootDBInstance | dbInstanceIdentifier=* | *
          rds:RebootDBInstance | dbInstanceIdentifier=${aws:username} | *
          iam:PutRolePolicy | roleName=api policyName=p | iam::1:role/*/api iam::1:role/api
          eks:UpdateAddon | clusterName=a addonName=b | eks:r:1:addon/a/b/* eks:r:1:podidentityassociation/a/*
          sqs:PurgeQueue | queueUrl=https://sqs.example/1/jobs | sqs:r:1:jobs
          sns:DeleteTopic | topicArn=arn:aws:sns:r:1:t | sns:r:1:t
          route53:ChangeResourceRecordSets | hostedZoneId=/hostedzone/Z1 | route53:::hostedzone/Z1
          secretsmanager:RotateSecret | secretId=a/b | secretsmanager:r:1:secret:a/b secretsmanager:r:1:secret:a/b-??????
          lambda:UpdateAlias | functionName=f name=live | lambda:r:1:function:f lambda:r:1:function:f:*
          """)
  void resourcesAreThoseThatTheParametersName(String action, String params, String arns) {
    List<RequestText> texts =
        RequestText.in(Splitter.on(' ').withKeyValueSeparator('=').split(params));

    assertThat(
            new ResourceArns("aws", "r", "1")
                .of(AwsServices.iamAction(action).orElseThrow(), texts))
        .map(arn -> arn.replace("arn:aws:", ""))
        .containsExactly(arns.split(" ", -1));
  }

  @Test
  void everyOperationHasPoliciesThatStsTakes() {
    for (String name : AwsServices.names()) {
      AwsService service = AwsServices.of(name);
      for (String operation : service.operationNames()) {
        Map<String, Object> params = new TreeMap<>();
        service
            .shape(service.operation(operation).input())
            .members()
            .forEach(member -> params.put(member.name(), "x"));

        assertThat(
                new SessionPolicies(name, operation)
                    .ofChange(Narrowing.RESOURCES, SHOP, "eu-west-1", params))
            .as(name + " " + operation)
            .isNotEmpty()
            .allMatch(policy ->
                policy.length() <= 2_048 && !policy.contains("${") && !policy.contains("[]"));
      }
    }
  }

  @Test
  void tooManyResourcesLeaveTheActionAndWhatItDependsOn() {
    List<String> many = IntStream.range(0, 50).mapToObj("vol-%017d"::formatted).toList();

    assertThat(
            new SessionPolicies("ec2", "CreateSnapshot")
                .ofChange(Narrowing.RESOURCES, SHOP, "eu-west-1", Map.of("volumeId", many)))
        .singleElement()
        .asString()
        .contains("ec2:CreateSnapshot", "ec2:CreateTags")
        .doesNotContain("vol-");
  }

  @ParameterizedTest
  @CsvSource({
    "sqs, StartMessageMoveTask, sqs:SendMessage",
    "eks, UpdateNodegroupVersion, ec2:RunInstances",
    "ec2, StartNetworkInsightsAnalysis, tiros:CreateQuery",
    "ec2, StartNetworkInsightsAnalysis, elasticloadbalancing:Describe*",
    "application-autoscaling, RegisterScalableTarget, dynamodb:UpdateTable"
  })
  void aSessionLetsThroughWhatOnlyAUserGuideNames(String service, String operation, String right) {
    Map<String, Object> params = Map.of("serviceNamespace", "dynamodb");

    assertThat(
            new SessionPolicies(service, operation)
                .ofChange(Narrowing.RESOURCES, SHOP, "eu-west-1", params))
        .isNotEmpty()
        .allMatch(policy -> policy.contains(right));
  }

  @Test
  void manyRightsAreSplitIntoPoliciesThatIamTakes() {
    IdentityRights rights = new IdentityRights();
    List<String> queues =
        IntStream.range(0, 500).mapToObj("arn:aws:sqs:r:1:queue-%03d"::formatted).toList();
    rights.allow("sqs:PurgeQueue", queues, "purge");

    assertThat(rights.policies())
        .hasSize(3)
        .allMatch(policy -> Json.write(policy).length() <= 6_144);
    assertThat(Json.write(rights.policies())).contains(queues);
  }
}
