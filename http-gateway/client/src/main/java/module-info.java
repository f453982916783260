/** The typed client of Folkmoot, and the API of entities. */
module folkmoot.client {
  requires java.net.http;
  requires transitive com.fasterxml.jackson.databind;
  requires com.fasterxml.jackson.datatype.jdk8;
  requires com.fasterxml.jackson.datatype.jsr310;

  exports folkmoot.client;
  exports folkmoot.client.tracing;
  exports folkmoot.client.transport;
  exports folkmoot.entity;

  uses folkmoot.client.tracing.Tracing;
}
