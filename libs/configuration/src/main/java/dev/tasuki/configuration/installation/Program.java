package dev.tasuki.configuration.installation;

import java.util.List;

/** An application that runs in a JVM of its own. */
public enum Program {
  WORKER("worker", "dev.tasuki.worker.WorkerApplication"),
  STARTER("starter", "dev.tasuki.starter.StarterApplication"),
  /** Both of them. It has the starter's jars too. */
  COMBINED("worker", "dev.tasuki.configuration.installation.CombinedApplication"),
  /** Looks whether what a worker needs is there. */
  WORKER_DOCTOR("worker", "dev.tasuki.worker.doctor.WorkerDoctorApplication"),
  /** Says whose the AWS credentials of its environment are. */
  AWS_CALLER("worker", "dev.tasuki.worker.doctor.AwsCallerApplication"),
  /** Names the cause of a failure in a cluster; it takes a {@link DiagnoseRequest}. */
  DIAGNOSE("worker", "dev.tasuki.worker.diagnosis.DiagnoseApplication"),
  /** Looks whether what a starter needs is there. */
  STARTER_DOCTOR("starter", "dev.tasuki.starter.doctor.StarterDoctorApplication"),
  /** Adds to Temporal's namespace what runs need. */
  NAMESPACE_SETUP("starter", "dev.tasuki.starter.doctor.NamespaceSetupApplication"),
  /** Says what an alert would start. */
  ALERT_SIMULATION("starter", "dev.tasuki.starter.alert.AlertSimulationApplication"),
  /** Says what the alerts of a team's rules would start. */
  ALERT_COVERAGE("starter", "dev.tasuki.starter.alert.AlertCoverageApplication"),
  /** Says what a starter would do to the schedules in Temporal. */
  SCHEDULE_PLAN("starter", "dev.tasuki.starter.schedule.SchedulePlanApplication"),
  /** Runs the tests of runbooks. */
  RUNBOOK_TESTS("test-runner", "dev.tasuki.testrunner.RunbookTestApplication"),
  /** Runs the demo or a sandbox with fake targets, or fetches the programs that they need. */
  SANDBOX("sandbox", "dev.tasuki.sandbox.demo.DemoApplication");

  private final String module;
  private final String mainClass;

  Program(String module, String mainClass) {
    this.module = module;
    this.mainClass = mainClass;
  }

  /** The module that it is in, by which users know it. */
  public String module() {
    return module;
  }

  /** The modules whose jars it needs. */
  List<String> modules() {
    return this == COMBINED ? List.of(WORKER.module, STARTER.module) : List.of(module);
  }

  public String mainClass() {
    return mainClass;
  }
}
