package orders;

import folkmoot.entity.ActivityWorker;
import folkmoot.entity.EntityType;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Each instance of the service is a node of one Folkmoot cluster, and runs these beans. */
@SpringBootApplication
public class Application {
  public static void main(String[] arguments) {
    SpringApplication.run(Application.class, arguments);
  }

  @Bean
  EntityType<?, ?, ?> order() {
    return Orders.TYPE;
  }

  @Bean
  EntityType<?, ?, ?> stock() {
    return Stock.TYPE;
  }

  @Bean
  ActivityWorker<?, ?> charge(Payments payments) {
    return Orders.CHARGE
        .with((attempt, charge) -> payments.charge(charge, attempt.idempotencyKey()))
        .drain(Duration.ofSeconds(5));
  }

  @Bean
  ActivityWorker<?, ?> cancel(Payments payments) {
    return Orders.VOID.with((attempt, order) -> payments.cancel(order));
  }
}
