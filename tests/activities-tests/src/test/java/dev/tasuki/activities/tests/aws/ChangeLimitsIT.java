package dev.tasuki.activities.tests.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.call.AwsCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeLimitsIT {
  private static final String WORLD =
      """
      answers:
        - operation: sts:GetCallerIdentity
          answer: { Account: "123456789012", Arn: "arn:aws:sts::123456789012:assumed-role/worker/pod" }
        - operation: ec2:DescribeTags
          when: { Filters: [{ Values: [i-0000dead] }] }
          answer: { Tags: [{ ResourceId: i-0000dead, Key: keep, Value: always }] }
        - operation: ec2:DescribeTags
          answer: { Tags: [{ ResourceId: i-00000001, Key: keep, Value: never }] }
        - operation: autoscaling:DescribeAutoScalingInstances
          answer: { AutoScalingInstances: [{ AutoScalingGroupName: kept }] }
        - operation: autoscaling:DescribeTags
          when: { Filters: [{ Values: [kept] }] }
          answer: { Tags: [{ ResourceId: kept, Key: keep, Value: always }] }
        - { operation: iam:ListRoleTags, when: { RoleName: kept }, answer: { Tags: [{ Key: keep, Value: always }] } }
        - { operation: iam:ListRoleTags, answer: {} }
        - { operation: iam:ListEntitiesForPolicy, answer: { PolicyRoles: [{ RoleName: tasuki-read }] } }
        - { operation: iam:GetGroup, answer: { Users: [{ UserName: emergency-1 }] } }
        - { operation: s3:GetBucketTagging, when: { Bucket: kept }, answer: { TagSet: [{ Key: keep, Value: always }] } }
        - { operation: s3:GetBucketTagging, error: NoSuchTagSet, status: 404 }
        - operation: resourcegroupstaggingapi:GetResources
          region: us-east-1
          answer:
            ResourceTagMappingList:
              - { ResourceARN: "arn:aws:route53:::hostedzone/Z1", Tags: [{ Key: keep, Value: always }] }
        - operation: resourcegroupstaggingapi:GetResources
          page-size: 3
          answer:
            ResourceTagMappingList:
              - { ResourceARN: "arn:aws:rds:eu-west-1:123456789012:db:kept", Tags: [{ Key: keep, Value: always }] }
              - { ResourceARN: "arn:aws:sqs:eu-west-1:123456789012:jobs", Tags: [{ Key: keep, Value: always }] }
              - { ResourceARN: "arn:aws:lambda:eu-west-1:123456789012:function:kept", Tags: [{ Key: keep, Value: always }] }
              - { ResourceARN: "arn:aws:secretsmanager:eu-west-1:123456789012:secret:a/b-Xy12Zq", Tags: [{ Key: keep, Value: always }] }
              - ResourceARN: arn:aws:eks:eu-west-1:123456789012:nodegroup/prod/kept/2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11
                Tags: [{ Key: keep, Value: always }]
      """;

  @AutoClose private AccountUnderTest shop;

  @BeforeEach
  void configure(@TempDir Path folder) throws IOException {
    shop =
        new AccountUnderTest(
            folder,
            AccountUnderTest.ROLES
                + ", targets-per-step: 2, targets-per-run: 3, protected-tags: { keep: al* },"
                + " break-glass: [emergency-*], ssm-documents: [Prune]");
    shop.aws.play(WORLD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ec2 StopInstances instanceIds: [i-00000001, i-0000dead] | has the tag
          ec2 DeleteTags resources: [i-0000dead] | has the tag
          ec2 DeleteSecurityGroup groupName: kept | give the id
          ec2 StopInstances instanceIds: [i-00000001, i-00000002, i-00000003] | targets-per-step allows 2
          autoscaling TerminateInstanceInAutoScalingGroup instanceId: i-00000001 | "kept" has the tag
          autoscaling DeleteTags tags: [{ resourceId: kept, key: keep }] | has the tag
          rds RebootDBInstance dbInstanceIdentifier: KEPT | has the tag
          rds RemoveTagsFromResource resourceName: "arn:aws:rds:eu-west-1:123456789012:db:kept" | has the tag
          resourcegroupstaggingapi UntagResources resourceARNList: ["arn:aws:rds:eu-west-1:123456789012:db:kept"] | has the tag
          sqs PurgeQueue queueUrl: "http://127.0.0.1/123456789012/jobs" | has the tag
          lambda DeleteFunction functionName: "kept:3" | has the tag
          secretsmanager DeleteSecret secretId: a/b | has the tag
          eks DeleteNodegroup clusterName: prod, nodegroupName: kept | has the tag
          route53 DeleteHostedZone id: /hostedzone/Z1 | has the tag
          s3 DeleteObject bucket: kept, key: a | has the tag
              s3 CopyObject sourceBucket: other, sourceKey: a, destinationBucket: kept, destinationKey: a | has the tag
          s3 DeleteObjects bucket: other, delete: { objects: [{ key: a }, { key: b }, { key: c }] } | makes 3 targets
          dynamodb ExecuteStatement statement: DELETE FROM kept | names its tables
              iam DeleteRole roleName: kept | has the tag
          iam DeleteRole roleName: TASUKI-change | Tasuki itself
          iam DeleteRole roleName: worker | Tasuki itself
          iam DeleteAccessKey accessKeyId: AKIA1 | without "userName"
          iam SetDefaultPolicyVersion policyArn: "arn:aws:iam::123456789012:policy/p", versionId: v1 | Tasuki itself
          iam DeleteLoginProfile userName: Emergency-2 | break-glass
          iam DeleteGroupPolicy groupName: admins, policyName: p | break-glass
          iam DeleteServiceLinkedRole roleName: AWSServiceRoleForRDS | service-linked
          eks DeleteAccessEntry clusterName: prod, principalArn: "arn:aws:iam::123456789012:role/x/emergency-1" | break-glass
          organizations CloseAccount accountId: "999999999999" | the account "audit"
          sns DeleteTopic topicArn: "arn:aws:sns:eu-west-1:999999999999:t" | the account "audit"
          sns DeleteTopic topicArn: "arn:aws-cn:sns:cn-north-1:123456789012:t" | outside the partition
          ssm SendCommand documentName: AWS-RunShellScript, instanceIds: [i-00000001] | ssm-documents
          ssm SendCommand documentName: Prune, targets: [{ key: "tag:a", values: [b] }] | cannot be counted
          ssm SendCommand documentName: Prune, instanceIds: [i-0000dead] | has the tag
          """)
  void isRefusedInALookAndBeforeSending(String written, String why) {
    AwsCall call = AccountUnderTest.call(written);

    assertThatThrownBy(() -> shop.calls.rehearse(shop.step(), call)).hasMessageContaining(why);
    assertThatThrownBy(() -> shop.change(written)).hasMessageContaining(why);
    assertThat(shop.asked(call.operation())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ec2 ModifyInstanceAttribute instanceId: i-00000001, groups: [sg-00000001, sg-00000002, sg-00000003]",
        "rds RebootDBInstance dbInstanceIdentifier: jobs",
        "eks DeleteNodegroup clusterName: prod, nodegroupName: other",
        "iam DeleteRole roleName: tasuki-reader",
        "s3 DeleteObject bucket: other, key: kept",
        "ssm SendCommand documentName: Prune, instanceIds: [i-00000001, i-00000002]"
      })
  void whatOnlyResemblesItIsSent(String written) {
    shop.change(written);

    assertThat(shop.asked(AccountUnderTest.call(written).operation())).hasSize(1);
  }

  @Test
  void aRunCountsEachTargetOnceAlsoWhereItOnlyLooked() {
    shop.change("ec2 StopInstances instanceIds: [i-00000001, i-00000002]");
    shop.calls.rehearse(
        shop.step(), AccountUnderTest.call("rds RebootDBInstance dbInstanceIdentifier: a"));
    shop.change("ec2 ModifyInstanceAttribute instanceId: i-00000002");

    assertThatThrownBy(() -> shop.change("rds RebootDBInstance dbInstanceIdentifier: b"))
        .hasMessageContaining("makes 4 targets, and accounts.shop.targets-per-run allows 3");
  }

  @Test
  void aTypedActionIsJudgedByWhatItsStepNames() {
    shop.input = Map.of("instanceId", "i-00000001");
    IntStream.range(0, 5)
        .forEach(n ->
            shop.change("ec2 ModifyNetworkInterfaceAttribute networkInterfaceId: eni-0000000" + n));

    shop.input = Map.of("instanceId", "i-0000dead");
    assertThatThrownBy(() ->
            shop.change("ec2 ModifyNetworkInterfaceAttribute networkInterfaceId: eni-00000001"))
        .hasMessageContaining("has the tag");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "denied",
        "throttled",
        "lost-answer",
        "altered, set: { Tags: [{ Value: always }] }"
      })
  void tagsAreReadAgainBeforeSendingAndMustBeKnown(String fault) {
    String written = "ssm SendCommand documentName: Prune, instanceIds: [i-00000001]";
    shop.calls.rehearse(shop.step(), AccountUnderTest.call(written));
    shop.aws.play("faults: [{ operation: 'ec2:DescribeTags', fault: %s }]".formatted(fault));

    assertThatThrownBy(() -> shop.change(written))
        .hasMessageFindingMatch("DescribeTags|has the tag");
    assertThat(shop.asked("SendCommand")).isEmpty();
  }
}
