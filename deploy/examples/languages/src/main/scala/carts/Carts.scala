package carts

import com.fasterxml.jackson.annotation.JsonSubTypes
import com.fasterxml.jackson.annotation.JsonSubTypes.Type
import com.fasterxml.jackson.module.scala.DefaultScalaModule
import folkmoot.entity.{Effect, EntityContext, EntityType}
import java.time.Duration

@JsonSubTypes(Array(new Type(classOf[Add]), new Type(classOf[CheckOut.type])))
sealed trait Command
final case class Add(sku: String, count: Int, note: Option[String]) extends Command
case object CheckOut extends Command

final case class Line(count: Int, note: Option[String])
final case class Cart(lines: Map[String, Line], isClosed: Boolean)

final case class Ordered(skus: Seq[String])

object Carts {
  val CART: EntityType[Command, Cart, Cart] =
    EntityType
      .of[Command, Cart, Cart]("cart", classOf[Command], classOf[Cart], classOf[Cart], Cart(Map.empty, false), handle(_, _, _))
      .modules(DefaultScalaModule)
      .events(Duration.ofDays(1))

  private def handle(context: EntityContext[Command], cart: Cart, command: Command): Effect[Cart, Cart] =
    command match {
      case _ if cart.isClosed => Effect.reject("closed", "The cart is checked out")
      case Add(sku, count, note) => become(cart.copy(lines = cart.lines.updated(sku, Line(count, note))))
      case CheckOut =>
        context.emit(Ordered(cart.lines.keys.toVector.sorted))
        become(cart.copy(isClosed = true))
    }

  private def become(cart: Cart): Effect[Cart, Cart] = Effect.persist(cart, cart)
}
