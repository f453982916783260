package seats

import com.fasterxml.jackson.module.kotlin.kotlinModule
import folkmoot.entity.Effect
import folkmoot.entity.EntityContext
import folkmoot.entity.EntityType
import java.time.Duration

@JvmInline value class Customer(val name: String)

sealed interface Command
data class Hold(val customer: Customer, val minutes: Long = 15) : Command
data class Buy(val customer: Customer) : Command
data object Expire : Command

sealed interface Seat
object Free : Seat
data class Held(val customer: Customer) : Seat
object Sold : Seat

data class Bought(val customer: Customer)

val SEAT: EntityType<Command, Seat, Seat> =
    EntityType.of("seat", Command::class.java, Seat::class.java, Seat::class.java, Free, ::handle)
        .modules(kotlinModule())
        .internal(Expire::class.java)
        .events(Duration.ofDays(1))

private fun handle(context: EntityContext<Command>, seat: Seat, command: Command): Effect<Seat, Seat> =
    when (command) {
        is Hold -> {
            if (seat != Free) return Effect.reject("taken", "The seat is taken")
            context.schedule("expiry", Duration.ofMinutes(command.minutes), Expire)
            Effect.persist(Held(command.customer), Held(command.customer))
        }
        is Buy -> {
            if (seat == Sold) return Effect.reject("sold", "The seat is sold")
            if (seat is Held && seat.customer != command.customer) return Effect.reject("taken", "The seat is taken")
            context.cancel("expiry")
            context.emit(Bought(command.customer))
            Effect.persist(Sold, Sold)
        }
        Expire -> Effect.delete(Free)
    }
