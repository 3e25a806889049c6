package dev.tasuki.runbook.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlertObjectTest {
  /** What Prometheus Operator adds to each metric of these exporters. */
  private static final Map<String, String> TARGETS =
      Map.of(
          "state",
              "job=kube-state-metrics namespace=monitoring service=kps-kube-state-metrics pod=kps-kube-state-metrics-5d-x instance=10.0.9.9:8080",
          "node",
              "job=node-exporter namespace=monitoring service=kps-prometheus-node-exporter pod=kps-prometheus-node-exporter-x instance=10.0.1.17:9100",
          "kubelet",
              "job=kubelet namespace=kube-system service=kps-kubelet node=n1 instance=10.0.1.17:10250",
          "api", "job=apiserver namespace=default service=kubernetes instance=10.0.0.1:443",
          "postgres",
              "job=postgres-exporter namespace=monitoring service=postgres-exporter pod=postgres-exporter-x",
          "-", "");

  private static Map<String, String> pairs(String text) {
    return Splitter.on(' ').omitEmptyStrings().withKeyValueSeparator('=').split(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alertmanager | KubePodCrashLooping | state | namespace=shop pod=api-1 | kind=workload namespace=shop workload=Pod/api-1 pod=api-1
          alertmanager | KubePodCrashLooping | state | exported_namespace=shop exported_pod=api-1 | kind=workload namespace=shop workload=Pod/api-1 pod=api-1
          alertmanager | KubePodCrashLooping | state | pod=kps-prometheus-node-exporter-x | kind=workload namespace=monitoring workload=Pod/kps-prometheus-node-exporter-x pod=kps-prometheus-node-exporter-x
          alertmanager | KubeDeploymentGenerationMismatch | state | namespace=shop deployment=api | kind=workload namespace=shop workload=Deployment/api
          alertmanager | KubeJobFailed | state | namespace=shop job_name=bill-1 | kind=workload namespace=shop workload=Job/bill-1 job=bill-1
          alertmanager | KubePdbNotEnoughHealthyPods | state | namespace=shop poddisruptionbudget=api | kind=namespace namespace=shop budget=api
          alertmanager | KubePersistentVolumeErrors | state | persistentvolume=pv-1 | kind=cluster
          alertmanager | KubeNodeNotReady | state | node=n1 | kind=node node=n1 nodeName=n1
          alertmanager | KubeNodeNotReady | state | condition=Ready | kind=cluster
          alertmanager | TooManyTaints | state | node=n1 | kind=node node=n1 nodeName=n1
          alertmanager | NodeClockSkewDetected | node | a=b | kind=node node=10.0.1.17
          alertmanager | DiskIsSlow | node | instance=[fd00::17]:9100 | kind=node node=fd00::17
          alertmanager | HostOutOfInodes | node | instance=ip-10-0-1-17.ec2.internal | kind=node node=ip-10-0-1-17.ec2.internal nodeName=ip-10-0-1-17.ec2.internal
          alertmanager | KubeletPodStartUpLatencyHigh | kubelet | a=b | kind=node node=n1 nodeName=n1
          alertmanager | KubePersistentVolumeFillingUp | kubelet | namespace=shop persistentvolumeclaim=data | kind=claim namespace=shop claim=data node=n1
          alertmanager | KubeClientErrors | api | a=b | kind=cluster
          alertmanager | KubeAPIInstanceUnreachable | api | a=b | kind=cluster
          alertmanager | BlackboxProbeFailed | - | job=blackbox namespace=shop instance=http://web.shop/cart | kind=namespace namespace=shop url=http://web.shop/cart
          alertmanager | DatabaseGone | - | job=probe/shop/db namespace=shop instance=db:5432 | kind=namespace namespace=shop url=db:5432
          alertmanager | HostUnreachable | - | job=sites instance=https://taro:p@ss@shop.example.com/cart?token | kind=unknown url=https://shop.example.com/cart
          alertmanager | SiteGone | - | namespace=monitoring service=prometheus-blackbox-exporter target=shop instance=shop.example.com | kind=unknown url=shop.example.com
          alertmanager | BlackboxConfigurationReloadFailure | - | job=blackbox namespace=monitoring instance=10.0.2.2:9115 | kind=unknown
          alertmanager | HostUnreachable | - | job=blackbox instance=10.0.1.17 | kind=node node=10.0.1.17
          alertmanager | ProbesFail | kubelet | namespace=shop pod=api-1 | kind=workload namespace=shop workload=Pod/api-1 pod=api-1 node=n1
          alertmanager | CallsFail | - | namespace=shop pod=api-1 url=https://pay.example.com | kind=workload namespace=shop workload=Pod/api-1 pod=api-1
          alertmanager | FewOrders | - | namespace=shop url=https://grafana.example.com/d/1 | kind=namespace namespace=shop
          datadog | Site | - | instance=shop url=https://shop.example.com | kind=unknown url=https://shop.example.com
          alertmanager | PostgresqlDown | postgres | a=b | kind=unknown
          alertmanager | PrometheusBadConfig | - | namespace=monitoring pod=prometheus-0 service=prometheus | kind=monitoring service=monitoring
          alertmanager | HighErrorRate | - | namespace=shop service=api pod=api-1 | kind=workload namespace=shop workload=Service/api pod=api-1 service=api
          alertmanager | NodejsHeapHigh | - | namespace=shop pod=api-1 instance=10.0.2.2:3000 | kind=workload namespace=shop workload=Pod/api-1 pod=api-1
          alertmanager | TasukiMeshHighLatency | - | namespace=shop workload=api | kind=workload namespace=shop workload=Service/api service=api
          alertmanager | ArgoCdAppUnhealthy | - | namespace=argocd name=shop | kind=application application=shop
          alertmanager | KarpenterNodepoolNearCapacity | - | namespace=karpenter nodepool=spot | kind=cluster nodepool=spot
          alertmanager | RdsIsFull | postgres | dimension_DBInstanceIdentifier=orders | kind=aws resource=orders resourceType=rds-instance
          alertmanager | QueueIsLong | - | queue_name=mail | kind=unknown
          datadog | Errors | - | kube_namespace=shop kube_deployment=api service=checkout host=i-0a | kind=workload namespace=shop workload=Deployment/api service=checkout
          datadog | Errors | - | query=avg:aws.lambda.errors{*} functionname=pay | kind=aws resource=pay resourceType=function
          datadog | Down | - | query=max:aws.ec2.status_check_failed{*} host=i-0a autoscaling_group=web | kind=aws resource=i-0a resourceType=instance node=i-0a
          cloudwatch | slow | - | namespace=AWS/Kinesis metric=Age StreamName=clicks | kind=aws resource=clicks resourceType=other alarm=slow
          cloudwatch | busy | - | namespace=AWS/ECS metric=CPUUtilization ClusterName=apps ServiceName=pay | kind=aws resource=pay resourceType=other alarm=busy
          cloudwatch | slow | - | namespace=AWS/RDS metric=DBLoad DBClusterIdentifier=orders alarmAccount=2 | kind=aws resource=orders resourceType=rds-cluster
          cloudwatch | hot | - | cluster=a namespace=ContainerInsights metric=node_cpu_utilization NodeName=n1 InstanceId=i-0a | kind=node node=n1 nodeName=n1 resource=i-0a resourceType=instance alarm=hot
          cloudwatch | hot | - | cluster=a ClusterName=a namespace=ContainerInsights metric=pod_cpu_utilization Namespace=shop PodName=api | kind=namespace namespace=shop alarm=hot
          cloudwatch | few | - | cluster=a ClusterName=a namespace=ContainerInsights metric=cluster_failed_node_count | kind=cluster alarm=few
          health | AWS_RDS_X | - | entity=arn:aws:rds:eu-west-1:123456789012:db:orders | kind=aws resource=orders resourceType=rds-instance
          """)
  void anAlertNamesItsObjectAndNeverItsExporter(
      String source, String name, String exporter, String own, String expected) {
    Map<String, String> labels = new TreeMap<>(pairs(TARGETS.getOrDefault(exporter, "")));
    labels.putAll(pairs(own));
    labels.put("alertname", name);
    AlertPlace place = new AlertPlace("", "", labels.getOrDefault("cluster", ""), List.of());

    Map<String, String> object = AlertObject.of(source, labels, place);

    object.keySet().removeAll(List.of("cluster", "account"));
    assertThat(object).isEqualTo(pairs(expected));
  }
}
