package orders;

import folkmoot.client.KeyspaceClient;
import folkmoot.client.Publishers;
import folkmoot.entity.EntityEvent;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Keeps a row for each order in PostgreSQL, in the table of {@code report.sql}. */
@RestController
@ConditionalOnProperty("orders.report")
class Report {
  /** The number of the event keeps a repeated batch from undoing a later one. */
  private static final String STORE =
      """
      INSERT INTO report VALUES (?, ?, ?, ?) ON CONFLICT (id) DO UPDATE
      SET number = excluded.number, status = excluded.status, pieces = excluded.pieces
      WHERE report.number < excluded.number""";

  private final KeyspaceClient shop;
  private final JdbcTemplate sql;
  private final TransactionTemplate transactions;

  Report(KeyspaceClient shop, @Value("${orders.report}") String url) {
    this.shop = shop;
    sql = new JdbcTemplate(new DriverManagerDataSource(url));
    transactions = new TransactionTemplate(new JdbcTransactionManager(sql.getDataSource()));
  }

  @Bean
  AutoCloseable reportConsumer() {
    return shop.consume(Orders.TYPE, "report", this::applyAll);
  }

  private void applyAll(List<EntityEvent> events) {
    transactions.executeWithoutResult(transaction -> events.forEach(this::apply));
  }

  private void apply(EntityEvent event) {
    Optional<Orders.Order> order =
        switch (event.kind()) {
          case EMITTED -> Optional.of(event.as(Orders.Order.class));
          case REPAIRED -> shop.entity(Orders.TYPE, event.entityId()).state().join();
          case ERASED -> Optional.empty();
        };
    if (order.isPresent()) store(event.entityId(), event.number(), order.get());
    else sql.update("DELETE FROM report WHERE id = ?", event.entityId());
  }

  /**
   * Call this after a restore: no event tells what was lost, and numbers are given again. The
   * consumer waits for the lock, and its later events then overwrite these rows.
   */
  @PostMapping("/report/rebuild")
  void rebuild() {
    transactions.executeWithoutResult(
        transaction -> {
          sql.execute("LOCK TABLE report IN EXCLUSIVE MODE; DELETE FROM report");
          for (var order : Publishers.list(shop.entities(Orders.TYPE, "")).join())
            store(order.key(), 0, order.value());
        });
  }

  private void store(String id, long number, Orders.Order order) {
    sql.update(STORE, id, number, order.status().name(), order.count());
  }
}
