/** The typed client of Folkmoot, and the API of entities and workflows. */
module folkmoot.client {
  requires java.net.http;
  requires transitive com.fasterxml.jackson.databind;
  requires com.fasterxml.jackson.datatype.jdk8;
  requires com.fasterxml.jackson.datatype.jsr310;

  exports folkmoot.client;
  exports folkmoot.client.tracing;
  exports folkmoot.client.transport;
  exports folkmoot.entity;
  exports folkmoot.workflow;

  opens folkmoot.workflow.run to
      com.fasterxml.jackson.databind;

  uses folkmoot.client.tracing.Tracing;
}
