package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Container;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the Services that a workload names in the lines of its log that are not errors. */
record LoggedCalls(Cluster cluster, Services services, Workload caller) {
  /**
   * One Service in one group of lines.
   *
   * @param waiting present if the line keeps coming while the Service has nobody to answer
   */
  record Mention(Address address, Optional<ErrorLine> waiting) {}

  List<Mention> find() {
    List<Mention> mentions = new ArrayList<>();
    NamedServices names = new NamedServices(services, caller);
    for (Pod pod : caller.isJob() ? caller.pods() : caller.live()) {
      for (Container container : pod.containers()) {
        for (LogEvent line : cluster.log(pod, container, false, LogEvent.Role.REMARK)) {
          List<Address> addresses =
              Address.in(line.whole()).stream().filter(names::isOfAnother).toList();
          boolean explicit = !addresses.isEmpty() || !container.ready();
          ErrorLine error =
              new ErrorLine(pod, container.name(), line, ErrorKind.OTHER, Optional.empty());
          for (Address address : addresses.isEmpty() ? names.in(line.whole()) : addresses) {
            mentions.add(
                new Mention(
                    address, Optional.of(error).filter(_ -> explicit && waitsFor(address, line))));
          }
        }
      }
    }
    return mentions;
  }

  private boolean waitsFor(Address address, LogEvent line) {
    ApiObject service = services.at(address, caller).orElseThrow();
    return line.count() >= ErrorLine.TELLING
        && line.goesOn(cluster.snapshot().at())
        && !service.at("/spec/selector").isEmpty()
        && cluster.hasAll("Pod", service.namespace())
        && services.backends(service).stream()
            .allMatch(one -> one.ready().isEmpty() && !one.intends("idle"));
  }
}
