package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntrancesTest {
  private final WrittenCluster cluster = new WrittenCluster().running("api", "").service("api");

  @ParameterizedTest
  @ValueSource(strings = {"", "Service/api", "Deployment/api"})
  void aLoadBalancerIsGivenTimeUnlessItsControllerComplains(String of) {
    cluster.with(
        "Service/api", "metadata: {creationTimestamp: AGO_3M}, spec: {type: LoadBalancer}");
    assertThat(cluster.causes(of)).containsExactly("ingress Service/api manual");
    cluster.event("Service/api", "Normal", "1S", "Ensuring load balancer");
    assertThat(cluster.causes(of)).isEmpty();
    cluster.event("Service/api", "Warning", "1M", "could not find any suitable subnets");
    assertThat(cluster.causes(of)).containsExactly("ingress Service/api manual");
    assertThat(cluster.finding(of)).contains("suitable subnets");
    cluster.with("Service/api", "status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}");
    assertThat(cluster.causes(of)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Ingress/shop", "Service/api", "Deployment/api"})
  void anIngressLeadsToItsClassIfClassesMayBeRead(String of) {
    cluster
        .with("IngressClass.networking.k8s.io/alb", "")
        .with(
            "Ingress/shop",
            "spec: {ingressClassName: alb, defaultBackend: {service: {name: api, port: {number: 80}}}}");
    assertThat(cluster.causes(of)).isEmpty();
    cluster.with("Ingress/shop", "spec: {ingressClassName: nginx}");
    assertThat(cluster.causes(of)).containsExactly("ingress Ingress/shop manual");
    assertThat(cluster.finding(of)).contains("IngressClass/nginx, which does not exist", "alb");
    cluster.denying("IngressClass.networking.k8s.io");
    assertThat(cluster.causes(of)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Service/api"})
  void aRouteLeadsToItsGatewayAndOnToTheClass(String of) {
    String gateway = "Gateway.gateway.networking.k8s.io/edge";
    cluster.with(
        "HTTPRoute.gateway.networking.k8s.io/shop",
        "spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: api, port: 80}]}]}");
    assertThat(cluster.finding(of)).contains("Gateway/edge, which does not exist");
    cluster.with(gateway, "spec: {gatewayClassName: envoy}");
    assertThat(cluster.finding(of)).contains("GatewayClass/envoy, which does not exist");
    cluster.with(
        "GatewayClass.gateway.networking.k8s.io/envoy",
        "status: {conditions: [{type: Accepted, status: Unknown, reason: Pending}]}");
    assertThat(cluster.finding(of)).contains("No controller has accepted");
    cluster.with(gateway, "status: {conditions: [{type: Programmed, status: 'True'}]}");
    assertThat(cluster.causes(of)).isEmpty();
  }
}
