package dev.tasuki.runbook.iam;

import com.google.common.base.Predicates;
import com.google.common.base.Splitter;
import dev.tasuki.configuration.targets.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Additional IAM actions that an operation requires, which AWS documents only in user guides and
 * not in the service authorization reference.
 */
public final class FurtherRights {
  private static final Predicate<RequestText> ALWAYS = Predicates.alwaysTrue();

  private static final List<Need> NEEDS =
      List.of(
          // SQS, "Configuring queue permissions for dead-letter queue redrive".
          need(
              "sqs:StartMessageMoveTask",
              ALWAYS,
              "sqs: ReceiveMessage DeleteMessage GetQueueAttributes SendMessage"),
          need(
              "sqs:CancelMessageMoveTask",
              ALWAYS,
              "sqs: ReceiveMessage DeleteMessage GetQueueAttributes"),
          need("sqs:ListMessageMoveTasks", ALWAYS, "sqs: GetQueueAttributes"),
          // EKS, "Customize managed nodes with launch templates". No request shows the template.
          need(
              "eks:(CreateNodegroup|UpdateNodegroupVersion)",
              ALWAYS,
              "ec2: RunInstances CreateTags DescribeLaunchTemplateVersions"),
          // EC2 Auto Scaling, "Permissions validation for ec2:RunInstances and iam:PassRole".
          need(
              "autoscaling:((Create|Update)AutoScalingGroup|StartInstanceRefresh)",
              text -> text.path().contains("launchtemplate"),
              "ec2: RunInstances CreateTags"),
          // Secrets Manager, API reference of RotateSecret.
          need("secretsmanager:RotateSecret", ALWAYS, "lambda: InvokeFunction"),
          // Application Auto Scaling, "Permissions validation for API calls on target resources".
          scaling(ALWAYS, "cloudwatch: DescribeAlarms PutMetricAlarm DeleteAlarms"),
          scaling(namespace("dynamodb"), "dynamodb: DescribeTable UpdateTable"),
          scaling(namespace("ecs"), "ecs: DescribeServices UpdateService"),
          scaling(
              namespace("lambda"),
              "lambda: GetProvisionedConcurrencyConfig PutProvisionedConcurrencyConfig"
                  + " DeleteProvisionedConcurrencyConfig"),
          scaling(
              namespace("rds"),
              "rds: DescribeDBClusters DescribeDBInstances CreateDBInstance DeleteDBInstance"
                  + " AddTagsToResource"),
          // The managed policy AmazonVPCReachabilityAnalyzerFullAccessPolicy, version 4.
          need(
              "ec2:StartNetworkInsightsAnalysis",
              ALWAYS,
              """
              tiros: CreateQuery ExtendQuery GetQueryAnswer GetQueryExplanation
                GetQueryExtensionAccounts
              ec2: DescribeAddresses DescribeAvailabilityZones DescribeCustomerGateways
                DescribeInstances DescribeInternetGateways DescribeManagedPrefixLists
                DescribeNatGateways DescribeNetworkAcls DescribeNetworkInterfaces
                DescribePrefixLists DescribeRegions DescribeRouteTables DescribeSecurityGroups
                DescribeSubnets DescribeTransitGatewayAttachments DescribeTransitGatewayConnects
                DescribeTransitGatewayPeeringAttachments DescribeTransitGatewayPolicyTables
                DescribeTransitGatewayRouteTables DescribeTransitGatewayVpcAttachments
                DescribeTransitGateways DescribeVpcEndpointServiceConfigurations
                DescribeVpcEndpoints DescribeVpcPeeringConnections DescribeVpcs
                DescribeVpnConnections DescribeVpnGateways GetManagedPrefixListEntries
                GetTransitGatewayPolicyTableAssociations GetTransitGatewayPolicyTableEntries
                GetTransitGatewayRouteTablePropagations SearchTransitGatewayRoutes
              elasticloadbalancing: DescribeListeners DescribeLoadBalancerAttributes
                DescribeLoadBalancers DescribeRules DescribeTags DescribeTargetGroupAttributes
                DescribeTargetGroups DescribeTargetHealth
              directconnect: DescribeConnections DescribeDirectConnectGatewayAssociations
                DescribeDirectConnectGatewayAttachments DescribeDirectConnectGateways
                DescribeVirtualGateways DescribeVirtualInterfaces
              globalaccelerator: ListAccelerators ListCustomRoutingAccelerators
                ListCustomRoutingEndpointGroups ListCustomRoutingListeners
                ListCustomRoutingPortMappings ListEndpointGroups ListListeners
              network-firewall: DescribeFirewall DescribeFirewallMetadata DescribeFirewallPolicy
                DescribeResourcePolicy DescribeRuleGroup ListFirewallPolicies ListFirewalls
                ListRuleGroups
              """));

  private FurtherRights() {}

  /**
   * What some actions need.
   *
   * @param of a pattern of the actions
   * @param when holds for one of the request's parameters
   */
  private record Need(String of, Predicate<RequestText> when, List<String> actions) {}

  private static Need scaling(Predicate<RequestText> when, String actions) {
    return need("application-autoscaling:RegisterScalableTarget", when, actions);
  }

  private static Predicate<RequestText> namespace(String name) {
    return text -> text.field().equals("servicenamespace") && Wildcards.fits(text.value(), name);
  }

  /** Each prefix, with its colon, stands before its actions. */
  private static Need need(String of, Predicate<RequestText> when, String written) {
    List<String> actions = new ArrayList<>();
    String prefix = "";
    for (String word : Splitter.onPattern("\\s+").omitEmptyStrings().split(written)) {
      if (word.endsWith(":")) {
        prefix = word;
      } else {
        actions.add(prefix + word);
      }
    }
    return new Need(of, when, List.copyOf(actions));
  }

  /**
   * The additional actions for a request with these parameters; without parameters, those always
   * required.
   */
  public static List<String> of(String action, List<RequestText> params) {
    return NEEDS.stream()
        .filter(need -> action.matches(need.of()))
        .filter(need -> need.when().equals(ALWAYS) || params.stream().anyMatch(need.when()))
        .flatMap(need -> need.actions().stream())
        .toList();
  }
}
