package carts

import com.fasterxml.jackson.module.scala.DefaultScalaModule
import folkmoot.entity.Activity
import folkmoot.testkit.EntityCluster
import folkmoot.workflow.{RunInfo, StepRejected, WorkflowType}
import java.time.Duration
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import scala.util.Using

final case class Delivery(customer: String, weeks: Int)

final case class Delivered(parcels: List[String])

object Deliveries {
  val SHIP: Activity[String, String] = Activity.of("ship", classOf[String], classOf[String])

  val TYPE: WorkflowType[Delivery, Delivered] =
    WorkflowType.of[Delivery, Delivered]("delivery", classOf[Delivery], classOf[Delivered], (flow, delivery) =>
      flow.loop[Delivered]("weeks", classOf[Delivered], Delivered(Nil), (sent: Delivered) => sent.parcels.size < delivery.weeks, sent => {
        val parcel = try flow.run(SHIP, delivery.customer) catch { case _: StepRejected => "lost" }
        flow.sleep("week", Duration.ofDays(7))
        Delivered(sent.parcels :+ parcel)
      })).modules(DefaultScalaModule)
}

class ScalaWorkflowTest {
  @Test
  def aLoopCapturesACaseClass(): Unit = {
    val ship = Deliveries.SHIP.`with`((_, customer) => customer.toUpperCase)
    Using.resource(EntityCluster.of(3).workflows(Deliveries.TYPE).activities(ship).start()) { cluster =>
      val run = cluster.workflow(Deliveries.TYPE, "ann")
      cluster.await(run.start(Delivery("ann", 2)))
      cluster.skip(Duration.ofDays(15))
      assertEquals(Delivered(List("ANN", "ANN")), cluster.await(run.result(Duration.ofSeconds(30))))
      cluster.verify()
    }
  }

  @Test
  def aCancellationWaitsForTheEndOfAFinallyBlock(): Unit = {
    val cleaning = WorkflowType.of[Integer, String]("cleaning", classOf[Integer], classOf[String], (flow, days) => {
      try flow.sleep("work", Duration.ofDays(days.longValue)) finally flow.sleep("cleanup", Duration.ofDays(1))
      "done"
    })
    Using.resource(EntityCluster.of(3).workflows(cleaning).start()) { cluster =>
      val runs = List(0, 1).map { days =>
        val run = cluster.workflow(cleaning, s"r$days")
        cluster.await(run.start(Integer.valueOf(days)))
        cluster.await(run.cancel())
        run
      }
      cluster.skip(Duration.ofDays(3))
      assertEquals(List(RunInfo.Phase.COMPLETED, RunInfo.Phase.CANCELLED), runs.map(run => cluster.await(run.info()).phase()))
    }
  }
}
