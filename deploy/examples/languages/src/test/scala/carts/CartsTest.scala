package carts

import folkmoot.client.FolkmootException
import folkmoot.testkit.EntityCluster
import org.junit.jupiter.api.Assertions.{assertEquals, assertThrows}
import org.junit.jupiter.api.Test
import scala.util.Using

class CartsTest {
  @Test
  def aCartIsCheckedOutOnce(): Unit =
    Using.resource(EntityCluster.of(3).types(Carts.CART).start()) { cluster =>
      val cart = cluster.entity(Carts.CART, "ann")
      val skus = (1 to 7).map(number => s"tea-$number")
      skus.foreach(sku => cluster.await(cart.ask(Add(sku, 2, Option.when(sku == "tea-1")("green")))))
      cluster.crash(cluster.hostOf(cart))
      assertEquals(Line(2, Some("green")), cluster.await(cart.ask(CheckOut)).lines("tea-1"))
      assertEquals("closed", assertThrows(classOf[FolkmootException], () => cluster.await(cart.ask(CheckOut))).reason())
      assertEquals(Ordered(skus), cluster.events(Carts.CART).get(0).as(classOf[Ordered]))
      cluster.verify()
    }
}
